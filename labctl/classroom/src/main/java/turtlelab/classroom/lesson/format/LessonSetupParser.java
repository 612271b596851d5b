package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.classroom.command.LessonScope;
import turtlelab.classroom.lesson.LabOperation;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.common.labcontrol.SafetyRule;

/** A parser for the {@code start} section of a lesson. */
final class LessonSetupParser {
    private static final int MAX_NODES = 9;
    private static final List<String> KEYS = List.of(
            "serve",
            "first",
            "engine",
            "relay",
            "nodes",
            "waiting",
            "keys",
            "leader",
            "then",
            "tls",
            "settings",
            "fill",
            "rule-off");

    private LessonSetupParser() {}

    static LessonSetup read(LessonYaml yaml) {
        yaml.allow(KEYS);
        int nodes = yaml.get("nodes").map(it -> it.number(0, MAX_NODES)).orElse(0);
        if (nodes == 0 && yaml.get("keys").isPresent()) {
            throw yaml.get("keys").error("keys need a cluster: add 'nodes: 3'");
        }
        var rule = yaml.get("rule-off").map(LessonSetupParser::rule);
        var then = new ArrayList<LessonLine>();
        if (yaml.get("fill").isPresent()) {
            then.add(
                    new LessonLine.Operation(LabOperation.FILL, yaml.get("fill").text(), 1));
        }
        then.addAll(LessonLineParser.all(yaml.get("then")));
        return new LessonSetup(
                yaml.get("serve").items().stream()
                        .map(LessonLineParser::service)
                        .toList(),
                LessonLineParser.all(yaml.get("first")),
                yaml.get("engine")
                        .map(it ->
                                it.oneOf("engine", rule.isPresent() ? List.of("turtled") : List.of("turtled", "etcd")))
                        .orElse(rule.isPresent() ? "turtled" : ""),
                choice(yaml, "relay", List.of("peers", "all", "none")),
                choice(yaml, "tls", List.of("false", "true")).equals("true"),
                settings(yaml.get("settings")),
                nodes,
                waiting(yaml.get("waiting"), nodes),
                yaml.get("keys").texts(),
                yaml.get("leader").map(it -> it.oneOf("running node", names(nodes))),
                then,
                rule);
    }

    private static SafetyRule rule(LessonYaml yaml) {
        var names = Stream.of(SafetyRule.values()).map(String::valueOf).toList();
        return SafetyRule.parse(yaml.oneOf("rule", names)).orElseThrow();
    }

    /** The first one is the default. */
    private static String choice(LessonYaml yaml, String key, List<String> known) {
        return yaml.get(key).map(it -> it.oneOf(key, known)).orElse(known.getFirst());
    }

    private static List<String> names(int nodes) {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> "turtle" + number)
                .toList();
    }

    private static List<Map<String, String>> waiting(LessonYaml yaml, int nodes) {
        var waiting = new ArrayList<Map<String, String>>();
        for (var name : yaml.keys()) {
            int number = nodes + waiting.size() + 1;
            var node = yaml.get(name);
            if (number > MAX_NODES) {
                throw node.error("a lesson has at most %d nodes".formatted(MAX_NODES));
            }
            if (!name.equals("turtle" + number)) {
                throw node.error("nodes are numbered consecutively: call this one turtle" + number);
            }
            waiting.add(settings(node));
        }
        return List.copyOf(waiting);
    }

    private static Map<String, String> settings(LessonYaml yaml) {
        var settings = yaml.texts();
        settings.forEach(
                (flag, value) -> yaml.get(flag).validate(() -> LessonScope.UNEXPANDED.checkSetting(flag, value)));
        return settings;
    }
}

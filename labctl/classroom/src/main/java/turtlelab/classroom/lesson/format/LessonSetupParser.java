package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import turtlelab.classroom.lesson.LessonSetup;

/** A parser for the {@code start} section of a lesson. */
final class LessonSetupParser {
    private static final int MAX_NODES = 9;
    private static final List<String> KEYS =
            List.of(
                    "serve", "first", "engine", "relay", "nodes", "waiting", "keys", "leader",
                    "then");

    private LessonSetupParser() {}

    static LessonSetup read(LessonYaml yaml) {
        yaml.allow(KEYS);
        int nodes = yaml.get("nodes").map(it -> it.number(0, MAX_NODES)).orElse(0);
        if (nodes == 0 && yaml.get("keys").isPresent()) {
            throw yaml.get("keys").error("keys need a cluster: add 'nodes: 3'");
        }
        return new LessonSetup(
                yaml.get("serve").items().stream().map(LessonLineParser::service).toList(),
                LessonLineParser.all(yaml.get("first")),
                choice(yaml, "engine", List.of("turtled", "etcd")),
                choice(yaml, "relay", List.of("peers", "all", "none")),
                nodes,
                waiting(yaml.get("waiting"), nodes),
                yaml.get("keys").texts(),
                yaml.get("leader").map(it -> it.oneOf("running node", names(nodes))),
                LessonLineParser.all(yaml.get("then")));
    }

    /** The first one is the default. */
    private static String choice(LessonYaml yaml, String key, List<String> known) {
        return yaml.get(key).map(it -> it.oneOf(key, known)).orElse(known.getFirst());
    }

    private static List<String> names(int nodes) {
        return IntStream.rangeClosed(1, nodes).mapToObj(number -> "turtle" + number).toList();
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
            for (var flag : node.keys()) {
                if (!flag.matches("[a-z][a-z0-9-]*") || flag.matches(".*-(dir|file)")) {
                    throw node.get(flag).error("use a flag of turtled that names no file");
                }
            }
            waiting.add(node.texts());
        }
        return List.copyOf(waiting);
    }
}

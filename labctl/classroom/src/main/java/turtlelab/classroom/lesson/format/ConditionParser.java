package turtlelab.classroom.lesson.format;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.Clauses;
import turtlelab.classroom.lesson.check.StepCondition;

/** A parser for the conditions of a lesson step. */
final class ConditionParser {
    private static final List<String> KEYWORDS =
            Stream.of(CheckKeyword.values()).map(CheckKeyword::toString).toList();
    private static final List<String> KEYS =
            List.of("now", "not-now", "once", "later", "never", "unless", "else", "engine");

    private ConditionParser() {}

    static StepCondition condition(LessonYaml yaml) {
        yaml.allow(KEYS);
        var whens = Stream.of(StepCondition.When.values())
                .filter(it -> yaml.get(it.toString()).isPresent())
                .toList();
        if (whens.size() != 1) {
            throw yaml.error("a condition has one of now, not-now, once, later and never");
        }
        var when = whens.getFirst();
        var body = yaml.get(when.toString());
        var clauses = when.isAboutNow() ? state(body) : past(body);
        if (when != StepCondition.When.NEVER && yaml.get("unless").isPresent()) {
            throw yaml.get("unless").error("'unless' belongs to a 'never' condition: remove it");
        }
        return new StepCondition(
                when,
                clauses,
                yaml.get("else").text(),
                yaml.get("engine").map(it -> it.oneOf("engine", List.of("turtled", "etcd"))),
                yaml.get("unless").map(ConditionParser::past));
    }

    /** Parses clauses about the current state. */
    static Clauses state(LessonYaml yaml) {
        return clauses(yaml, CheckKeyword::needsEvent, "'%s' is about an event: use it under 'once'");
    }

    private static Clauses past(LessonYaml yaml) {
        return clauses(yaml, CheckKeyword.WRITE_MS::equals, "'%s' is measured: use it under 'now'");
    }

    private static Clauses clauses(LessonYaml yaml, Predicate<CheckKeyword> misplaced, String fix) {
        yaml.allow(KEYWORDS);
        var values = new EnumMap<CheckKeyword, String>(CheckKeyword.class);
        for (var key : yaml.keys()) {
            var keyword = CheckKeyword.parse(key).orElseThrow();
            if (misplaced.test(keyword)) {
                throw yaml.get(key).error(fix.formatted(keyword));
            }
            values.put(keyword, value(keyword, yaml));
        }
        if (values.isEmpty()) {
            throw yaml.error("the condition is empty: add a clause such as { healthy: 3 }");
        }
        if (values.containsKey(CheckKeyword.RESULT)
                && !values.getOrDefault(CheckKeyword.REQUEST, "").matches("get|put|del|txn|write")) {
            throw yaml.get("result").error("only key-value requests have a result: check the effect instead");
        }
        return new Clauses(Map.copyOf(values));
    }

    private static String value(CheckKeyword keyword, LessonYaml all) {
        var yaml = all.get(keyword.toString());
        var value = valid(keyword, yaml);
        var companions =
                keyword.companions().stream().map(CheckKeyword::toString).toList();
        if (!companions.isEmpty() && Collections.disjoint(companions, all.keys())) {
            throw yaml.error("'%s' needs '%s' beside it".formatted(keyword, String.join("' or '", companions)));
        }
        return value;
    }

    static String valid(CheckKeyword keyword, LessonYaml yaml) {
        var wanted = keyword.validate(yaml.text());
        if (wanted.isPresent()) {
            throw yaml.error("%s: '%s' is not %s".formatted(keyword, yaml.text(), wanted.get()));
        }
        return yaml.text();
    }
}

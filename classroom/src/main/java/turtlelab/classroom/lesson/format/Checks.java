package turtlelab.classroom.lesson.format;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.Clauses;
import turtlelab.classroom.lesson.check.Condition;
import turtlelab.classroom.lesson.check.Word;

/**
 * A parser for the conditions of a lesson step.
 */
final class Checks {
    private static final List<String> WORDS = Stream.of(Word.values()).map(Word::toString).toList();
    private static final List<String> KEYS = List.of("now", "once", "later", "never", "else");

    private Checks() {}

    static Condition condition(Part part) {
        part.allow(KEYS);
        var whens =
                Stream.of(Condition.When.values())
                        .filter(it -> part.get(it.toString()).isThere())
                        .toList();
        if (whens.size() != 1) {
            throw part.wrong("a condition has one of now, once, later and never");
        }
        var when = whens.getFirst();
        var words = part.get(when.toString());
        var clauses = when == Condition.When.NOW ? state(words) : past(words);
        return new Condition(when, clauses, part.get("else").text());
    }

    /**
 * Parses clauses about the current state.
 */
    static Clauses state(Part part) {
        return clauses(part, Word::isOfCommand, "'%s' is about a command: use it under 'once'");
    }

    private static Clauses past(Part part) {
        return clauses(part, Word.WRITE_MS::equals, "'%s' is measured: use it under 'now'");
    }

    private static Clauses clauses(Part part, Predicate<Word> misplaced, String cure) {
        part.allow(WORDS);
        var values = new EnumMap<Word, String>(Word.class);
        for (var key : part.keys()) {
            var word = Word.written(key).orElseThrow();
            if (misplaced.test(word)) {
                throw part.get(key).wrong(cure.formatted(word));
            }
            values.put(word, value(word, part));
        }
        if (values.isEmpty()) {
            throw part.wrong("the condition is empty: add a clause such as { healthy: 3 }");
        }
        return new Clauses(Map.copyOf(values));
    }

    private static String value(Word word, Part all) {
        var part = all.get(word.toString());
        var wanted = word.against(part.text());
        if (wanted.isPresent()) {
            throw part.wrong("%s: '%s' is not %s".formatted(word, part.text(), wanted.get()));
        }
        var companions = word.companions().stream().map(Word::toString).toList();
        if (!companions.isEmpty() && Collections.disjoint(companions, all.keys())) {
            throw part.wrong(
                    "'%s' needs '%s' beside it".formatted(word, String.join("' or '", companions)));
        }
        return part.text();
    }
}

package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import turtlelab.common.text.Printable;

/**
 * The result of one clause.
 *
 * @param observed a phrase for the participant, which reveals no answer; may be empty
 */
record CheckResult(boolean holds, String observed) {

    private static final int MAX_TEXT = 60;

    /** A result with nothing to tell. */
    static CheckResult of(boolean holds) {
        return new CheckResult(holds, "");
    }

    /** Tests a measurement; one that could not be taken meets no clause. */
    static CheckResult ofFact(String label, Optional<String> fact, Predicate<String> test) {
        return new CheckResult(
                fact.filter(test).isPresent(),
                label + ": " + fact.map(CheckResult::quote).orElse("unknown"));
    }

    static CheckResult ofNumber(String label, Optional<String> fact, String amount) {
        return ofFact(label, fact, it -> Amount.parse(amount).matches(Long.parseLong(it)));
    }

    static CheckResult ofCount(String label, List<String> names, String amount) {
        return new CheckResult(Amount.parse(amount).matches(names.size()), label + ": " + list(names));
    }

    static String list(List<String> names) {
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    /** Shortens a user's text, and keeps it from being read as markup or by the terminal. */
    static String quote(String text) {
        var plain = Printable.line(text, " ").replace('`', '\'');
        var cut = plain.length() > MAX_TEXT ? plain.substring(0, MAX_TEXT) + "…" : plain;
        return cut.isBlank() ? "empty" : cut.matches("[a-zA-Z0-9]+") ? cut : "`" + cut + "`";
    }
}

package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * One row of {@link CheckKeyword}.
 *
 * @param needsEvent whether it can hold only for an observation of an event, such as a request
 * @param companions the keywords of which one must be beside it; empty if it can stand alone
 */
record CheckDefinition(ClauseSyntax syntax, Test test, Probe probe, boolean needsEvent, List<String> companions) {

    /** A comparison of a clause's value with an observation. */
    interface Test {
        CheckResult apply(CheckContext context, String value);
    }

    /** A measurement that is taken only for lessons with this keyword. */
    interface Probe {
        /**
         * Returns the facts by key; the function gives all values that the lesson has for a
         * keyword.
         */
        Map<String, ?> measure(LabReader lab, Function<CheckKeyword, List<String>> values);
    }

    /** A check of the cluster's state. */
    static CheckDefinition state(ClauseSyntax syntax, Test test) {
        return new CheckDefinition(syntax, test, (_, _) -> Map.of(), false, List.of());
    }

    /** A check of a request, a command or a log line. */
    static CheckDefinition event(ClauseSyntax syntax, Test test) {
        return new CheckDefinition(syntax, test, (_, _) -> Map.of(), true, List.of());
    }

    /** A value that the check beside it compares. */
    static CheckDefinition argument(ClauseSyntax syntax) {
        return state(syntax, (_, _) -> CheckResult.of(true));
    }

    CheckDefinition measuredBy(Probe other) {
        return new CheckDefinition(syntax, test, other, needsEvent, companions);
    }

    CheckDefinition beside(String... keywords) {
        return new CheckDefinition(syntax, test, probe, needsEvent, List.of(keywords));
    }
}

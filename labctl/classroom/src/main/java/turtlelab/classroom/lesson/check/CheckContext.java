package turtlelab.classroom.lesson.check;

import java.util.List;

/**
 * What the test of a clause sees.
 *
 * @param clauses it and those beside it
 * @param history ends with the observation under test
 * @param base the lab when the step began
 */
record CheckContext(
        Clauses clauses, List<LessonObservation> history, ObservedLab base, LessonPlaceholders placeholders) {

    ObservedLab lab() {
        return history.getLast().scene();
    }

    RecordedCommand command() {
        return history.getLast().call();
    }

    ServedRequest request() {
        return history.getLast().request();
    }

    boolean has(CheckKeyword keyword) {
        return clauses.get(keyword).isPresent();
    }

    /** Another clause's value as it is written, which is how measurements are named. */
    String beside(CheckKeyword keyword) {
        return clauses.get(keyword).orElse("");
    }

    String expand(CheckKeyword keyword) {
        return placeholders.expand(beside(keyword));
    }

    RaftComparator raft() {
        return new RaftComparator(clauses, lab());
    }

    CheckResult test(CheckKeyword keyword) {
        return keyword.test(this, expand(keyword));
    }
}

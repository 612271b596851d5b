package turtlelab.classroom.lesson.engine;

import java.util.List;
import turtlelab.classroom.lesson.check.StepCondition;
import turtlelab.classroom.lesson.check.StepHistory;

/**
 * The result of checking a step.
 *
 * @param unmet a sentence for each thing that is missing
 */
public record StepVerdict(Outcome outcome, List<String> unmet) {
    public static final StepVerdict MET = new StepVerdict(Outcome.MET, List.of());
    public static final StepVerdict NOT_READY = new StepVerdict(
            Outcome.NO_LAB,
            List.of("The lab of this step is not ready. If it is not being created: `labctl lesson retry`."));
    public static final StepVerdict LAB_GONE = new StepVerdict(
            Outcome.NO_LAB, List.of("The lab of this lesson is gone. `labctl lesson retry` brings it back."));

    /** Whether the step is done, and otherwise what the participant can do. */
    public enum Outcome {
        MET,
        /** The participant can still meet the conditions. */
        UNMET,
        /** The participant has done something that only an undo or a retry takes back. */
        DEAD_END,
        /** Nothing can be done before a retry. */
        NO_LAB
    }

    /**
     * Grades the current step.
     *
     * @param conditions those of the step that apply to the lab's engine
     */
    public static StepVerdict grade(LessonState state, StepHistory history, List<StepCondition> conditions) {
        var unmet = history.findUnmet(conditions);
        for (var condition : unmet) {
            if (condition.when() == StepCondition.When.NEVER) {
                var sentence = history.placeholders().expand(condition.otherwise())
                        + " This step cannot be completed any more: `labctl lesson retry` begins it again.";
                return new StepVerdict(Outcome.DEAD_END, List.of(sentence + offerUndo(state)));
            }
        }
        return unmet.isEmpty()
                ? MET
                : new StepVerdict(
                        Outcome.UNMET, unmet.stream().map(history::explain).toList());
    }

    private static String offerUndo(LessonState state) {
        if (state.moves().describeLast().isEmpty()) {
            return "";
        }
        var departure = state.moves().findDeparture(state.step());
        if (departure.isEmpty()) {
            return " `labctl lesson undo` takes back only your last move.";
        }
        return " `labctl lesson undo --from %d` returns to before “%s”, where you left the step's solution."
                .formatted(departure.get().number(), departure.get().text());
    }

    /** The sentence about the first thing that is missing; empty if the step is met. */
    public String firstUnmet() {
        return unmet.isEmpty() ? "" : unmet.getFirst();
    }
}

package turtlelab.classroom.action;

import java.util.List;
import java.util.Optional;

/** An executor that runs actions on a lab as the equivalent labctl command would. */
public interface ActionExecutor {
    /** Predicts the effect without changing anything. */
    Forecast preview(LabAction action) throws InterruptedException;

    /**
     * Runs the action and blocks until it is done.
     *
     * @param despite a guard's refusal message, to force the action
     */
    Outcome perform(LabAction action, Optional<String> despite) throws InterruptedException;

    /**
     * The predicted effect of an action.
     *
     * @param command the equivalent command line
     * @param safe whether writes would continue
     * @param without the nodes that would be unavailable afterwards
     */
    record Forecast(String command, boolean safe, String sentence, List<String> without) {}

    /**
     * The result of an action.
     *
     * @param said the command's output; for {@code REFUSED} the guard's message
     */
    record Outcome(String command, Status ending, String said) {}

    /** The completion status of an action. */
    enum Status {
        DONE,
        REFUSED,
        FAILED
    }
}

package turtlelab.join.auto;

/**
 * The reconciler's next step and its reason.
 * @param why a human-readable reason
 * @param sums the quorum guard's calculation; empty if it was not consulted
 */
public record Decision(Step step, String why, String sums) {
    static Decision of(Step step, String why) {
        return new Decision(step, why, "");
    }

    static Decision hold(String why) {
        return of(new Step.Hold(), why);
    }
}

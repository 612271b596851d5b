package turtlelab.common.membership.auto;

/**
 * The reconciler's next step and its reason.
 *
 * @param why a human-readable reason
 * @param calculation the quorum guard's calculation; empty if it was not consulted
 */
public record ReconcileDecision(ReconcileStep step, String why, String calculation) {
    static ReconcileDecision of(ReconcileStep step, String why) {
        return new ReconcileDecision(step, why, "");
    }

    static ReconcileDecision hold(String why) {
        return of(new ReconcileStep.Hold(), why);
    }
}

package turtlelab.common.membership.auto;

/** The single step that one reconciler pass takes. */
public sealed interface ReconcileStep {
    /** The cluster is in the desired state. */
    record Settled() implements ReconcileStep {}

    /** No change is allowed yet. */
    record Hold() implements ReconcileStep {}

    /** Records the requested size as the accepted one. */
    record AcceptSize(int size) implements ReconcileStep {}

    /** Cleans up a nomination that has no member. */
    record Forget(String host) implements ReconcileStep {}

    /** Makes a volunteer a learner; it has to start within the start lease. */
    record Nominate(Volunteer volunteer) implements ReconcileStep {}

    /** Promotes a learner that has caught up. */
    record Promote(ObservedMember member, String host) implements ReconcileStep {}

    /** Transfers leadership away from a member that is about to be removed. */
    record TransferLeader(ObservedMember to, String host) implements ReconcileStep {}

    /** Removes a member. */
    record Remove(ObservedMember member, String host, Cause cause) implements ReconcileStep {}

    /** The reason for a removal. */
    enum Cause {
        /** Nominated, and not up in time. */
        NOT_STARTED(true),
        /** Its host is gone and it does not respond. */
        DEAD(true),
        /** Its host no longer volunteers. */
        LEFT(false),
        /** There are more members than wanted. */
        SURPLUS(false);

        private final boolean failure;

        Cause(boolean failure) {
            this.failure = failure;
        }

        /** Whether the host is penalised for it. */
        boolean isFailure() {
            return failure;
        }
    }
}

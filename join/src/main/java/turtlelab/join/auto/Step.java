package turtlelab.join.auto;

/**
 * The single step that one reconciler pass takes.
 */
public sealed interface Step {
    /**
 * The cluster is in the desired state.
 */
    record Settled() implements Step {}

    /**
 * No change is allowed yet.
 */
    record Hold() implements Step {}

    /**
 * Records the requested size as the accepted one.
 */
    record TakeSize(int size) implements Step {}

    /** Cleans up a nomination that has no member. */
    record Forget(String host) implements Step {}

    /** Makes a volunteer a learner; it has to start within the start lease. */
    record Nominate(Volunteer volunteer) implements Step {}

    /**
 * Promotes a learner that has caught up.
 */
    record Promote(Seat seat, String host) implements Step {}

    /**
 * Transfers leadership away from a member that is about to be removed.
 */
    record HandOver(Seat to, String host) implements Step {}

    /**
 * Removes a member.
 */
    record Remove(Seat seat, String host, Cause cause) implements Step {}

    /**
 * The reason for a removal.
 */
    enum Cause {
        /** Nominated, and not up in time. */
        NOT_STARTED(true),
        /**
 * Its host is gone and it does not respond.
 */
        DEAD(true),
        /** Its host no longer volunteers. */
        LEFT(false),
        /** There are more members than wanted. */
        SURPLUS(false);

        private final boolean failure;

        Cause(boolean failure) {
            this.failure = failure;
        }

        /**
 * Whether the host is penalised for it.
 */
        boolean isFailure() {
            return failure;
        }
    }

    /** Whether it changes the members. */
    default boolean changesMembers() {
        return switch (this) {
            case Nominate _, Promote _, Remove _ -> true;
            case Settled _, Hold _, TakeSize _, Forget _, HandOver _ -> false;
        };
    }
}

package turtlelab.common.membership.auto.sim;

/** A deliberate bug in the reconcile loop, used to check that the simulation detects it. */
enum ReconcilerMutation {
    NONE(0),
    /** A deposed leader's decision still takes effect. */
    NO_FENCE(750),
    /** The guard sees all members as healthy. */
    BLIND_GUARD(0),
    /** A nominated host becomes a voter before it has started, as in mgmt. */
    VOTER_AT_ONCE(0),
    /** A new member that does not start is awaited forever, as in mgmt. */
    NO_START_LEASE(0);

    /** The first seed to try, so that finding a rarely triggered bug stays fast. */
    final long firstSeed;

    ReconcilerMutation(long firstSeed) {
        this.firstSeed = firstSeed;
    }
}

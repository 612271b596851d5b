package turtlelab.node.stress.search;

import static turtlelab.node.stress.search.RequestGenerator.pick;

import java.util.List;
import java.util.Random;

/**
 * The circumstances of one seed.
 *
 * @param isAlone whether each call has one client, which is cheap enough to try many more options
 * @param isSecured whether authentication is on, and the bursts use TLS
 */
record SearchPlan(
        DataShape data, V2Shape v2Data, boolean isAlone, boolean isSecured, Expiry expiry, Follower follower) {
    /** What the node does while many TTLs and leases run out together. */
    enum Expiry {
        NONE,
        RUNNING,
        PAUSED,
        STOPPED
    }

    /** How a second member falls behind. A paused one catches up from the log if it can, a new one by a snapshot. */
    enum Follower {
        NONE,
        PAUSED,
        NEW
    }

    static SearchPlan generate(Random random, boolean isAlone) {
        boolean isMostlyV2 = random.nextInt(5) < 2;
        return new SearchPlan(
                isMostlyV2 ? new DataShape(4, 16, 1_000_000, false) : DataShape.pick(random),
                isMostlyV2 ? V2Shape.pickLarge(random) : V2Shape.SMALL,
                isAlone,
                random.nextInt(5) == 0,
                isMostlyV2 || random.nextBoolean() ? pick(random, List.of(Expiry.values())) : Expiry.NONE,
                random.nextBoolean() ? pick(random, List.of(Follower.values())) : Follower.NONE);
    }

    boolean isMostlyV2() {
        return !v2Data.equals(V2Shape.SMALL);
    }
}

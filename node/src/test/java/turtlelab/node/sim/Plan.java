package turtlelab.node.sim;

import java.util.SplittableRandom;
import turtlelab.node.sim.check.Scheduler;

/**
 * The parameters of one seed's run, in nanoseconds of virtual time. The election timeout is 200-400 ms, a fifth of production's, so a 6 s pause here equals 30 s there.
 * @param founders initial voters
 * @param safety length of the fault phase
 * @param operatorEvery interval between operator tasks; 0 for none
 * @param leadersFall whether most faults hit the leader
 */
public record Plan(
        int founders,
        long safety,
        long faultEvery,
        long longestDown,
        long longestPause,
        long longestPartition,
        long operatorEvery,
        boolean leadersFall,
        Aftermath aftermath) {
    private static final long MILLI = Scheduler.MILLI;
    private static final int[] FOUNDERS = {1, 3, 3, 3, 3, 5, 5};

    public static Plan of(SplittableRandom chance) {
        return new Plan(
                FOUNDERS[chance.nextInt(FOUNDERS.length)],
                chance.nextLong(6_000, 12_000) * MILLI,
                chance.nextLong(100, 800) * MILLI,
                chance.nextLong(200, 2_500) * MILLI,
                chance.nextInt(4) == 0 ? 6_000 * MILLI : 1_500 * MILLI,
                chance.nextLong(300, 2_500) * MILLI,
                chance.nextInt(3) == 0 ? 0 : chance.nextLong(300, 2_500) * MILLI,
                chance.nextInt(8) == 0,
                Aftermath.values()[chance.nextInt(Aftermath.values().length)]);
    }

    public Plan with(Aftermath other) {
        return new Plan(
                founders,
                safety,
                faultEvery,
                longestDown,
                longestPause,
                longestPartition,
                operatorEvery,
                leadersFall,
                other);
    }

    /** Most faults hit the leader. */
    public Plan withFallingLeaders() {
        return new Plan(
                founders,
                safety,
                faultEvery,
                longestDown,
                longestPause,
                longestPartition,
                operatorEvery,
                true,
                aftermath);
    }

    /** What stays broken when a quorum is healed. */
    public enum Aftermath {
        /** Nothing. */
        ALL_HEALED,
        /**
 * The current leader can send but not receive.
 */
        DEAF_LEADER,
        /**
 * One node is partitioned from the leader; all others reach both.
 */
        BRIDGE
    }
}

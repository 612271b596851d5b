package turtlelab.node.sim;

import java.util.SplittableRandom;
import turtlelab.node.sim.check.VirtualScheduler;

/**
 * The parameters of one seed's run, in nanoseconds of virtual time. The election timeout is 200-400
 * ms, a fifth of production's, so a 6 s pause here equals 30 s there.
 *
 * @param voters initial voters
 * @param safety length of the fault phase
 * @param operatorEvery interval between operator tasks; 0 for none
 * @param targetsLeader whether most faults hit the leader
 */
public record SimulationPlan(
        int voters,
        long safety,
        long faultEvery,
        long longestDown,
        long longestPause,
        long longestPartition,
        long operatorEvery,
        boolean targetsLeader,
        ResidualFault residualFault) {
    private static final long MILLI = VirtualScheduler.MILLI;
    private static final int[] VOTER_COUNTS = {1, 3, 3, 3, 3, 5, 5};

    public static SimulationPlan of(SplittableRandom random) {
        return new SimulationPlan(
                VOTER_COUNTS[random.nextInt(VOTER_COUNTS.length)],
                random.nextLong(6_000, 12_000) * MILLI,
                random.nextLong(100, 800) * MILLI,
                random.nextLong(200, 2_500) * MILLI,
                random.nextInt(4) == 0 ? 6_000 * MILLI : 1_500 * MILLI,
                random.nextLong(300, 2_500) * MILLI,
                random.nextInt(3) == 0 ? 0 : random.nextLong(300, 2_500) * MILLI,
                random.nextInt(8) == 0,
                ResidualFault.values()[random.nextInt(ResidualFault.values().length)]);
    }

    public SimulationPlan with(ResidualFault other) {
        return new SimulationPlan(
                voters,
                safety,
                faultEvery,
                longestDown,
                longestPause,
                longestPartition,
                operatorEvery,
                targetsLeader,
                other);
    }

    /** Most faults hit the leader. */
    public SimulationPlan targetingLeader() {
        return new SimulationPlan(
                voters,
                safety,
                faultEvery,
                longestDown,
                longestPause,
                longestPartition,
                operatorEvery,
                true,
                residualFault);
    }

    /** What stays broken when a quorum is healed. */
    public enum ResidualFault {
        /** Nothing. */
        ALL_HEALED,
        /** The current leader can send but not receive. */
        DEAF_LEADER,
        /** One node is partitioned from the leader; all others reach both. */
        BRIDGE
    }
}

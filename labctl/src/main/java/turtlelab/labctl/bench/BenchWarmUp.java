package turtlelab.labctl.bench;

import java.time.Duration;
import turtlelab.labctl.bench.workload.BenchTargets;
import turtlelab.labctl.bench.workload.BenchWorkload;

/**
 * A warm-up that runs a workload until throughput stops rising, since engines need different times
 * to reach a steady state.
 */
final class BenchWarmUp {

    private static final Duration STEP = Duration.ofSeconds(3);
    private static final int MAX_STEPS = 10;
    private static final int STEADY_STEPS = 2;
    private static final double MIN_SPEEDUP = 1.05;

    private BenchWarmUp() {}

    /**
     * Runs a load in steps of 3 s: until two in a row were no more than 5 % faster than the fastest
     * before them, and for 30 s at most.
     */
    static void run(BenchWorkload workload, BenchTargets targets) throws InterruptedException {
        double fastest = 0;
        int steady = 0;
        for (int i = 0; i < MAX_STEPS && steady < STEADY_STEPS; i++) {
            double rate = workload.run(targets, STEP).perSecond();
            steady = rate > fastest * MIN_SPEEDUP ? 0 : steady + 1;
            fastest = Math.max(fastest, rate);
        }
    }
}

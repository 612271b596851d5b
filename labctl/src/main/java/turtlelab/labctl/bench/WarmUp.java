package turtlelab.labctl.bench;

import java.time.Duration;
import turtlelab.labctl.bench.work.Targets;
import turtlelab.labctl.bench.work.Work;

/**
 * A warm-up that runs a workload until throughput stops rising, since engines need different times to reach a steady state.
 */
final class WarmUp {

    private static final Duration STEP = Duration.ofSeconds(3);
    private static final int MOST_STEPS = 10;
    private static final int STEADY_STEPS = 2;
    private static final double FASTER = 1.05;

    private WarmUp() {}

    /**
     * Runs a load in steps of 3 s: until two in a row were no more than 5 % faster than the fastest
     * before them, and for 30 s at most.
     */
    static void run(Work work, Targets targets) throws InterruptedException {
        double fastest = 0;
        int steady = 0;
        for (int i = 0; i < MOST_STEPS && steady < STEADY_STEPS; i++) {
            double rate = work.run(targets, STEP).perSecond();
            steady = rate > fastest * FASTER ? 0 : steady + 1;
            fastest = Math.max(fastest, rate);
        }
    }
}

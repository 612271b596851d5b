package turtlelab.node.http;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import turtlelab.node.base.work.Duty;

/**
 * The first while in which a node is ready and has next to nothing to do: the time for work that
 * must slow neither its start nor its first clients. Processor time tells, since it knows of every
 * door, and of the compiler too.
 */
final class Lull {
    private static final Duration WHILE = Duration.ofSeconds(2);

    /** A tenth of one processor; heartbeats and probes take far less. */
    private static final Duration LITTLE_WORK = WHILE.dividedBy(10);

    private final BooleanSupplier ready;
    private final Supplier<Duration> worked;

    /** What was worked at the last look; negative unless the node was ready then. */
    private Duration before = WHILE.negated();

    /**
     * @param worked processor time so far
     */
    Lull(BooleanSupplier ready, Supplier<Duration> worked) {
        this.ready = ready;
        this.worked = worked;
    }

    /** Does something once, in the first lull of this process. */
    static Duty then(BooleanSupplier ready, Runnable work) {
        var lull = new Lull(ready, Lull::processorTime);
        return Duty.start(
                "lull",
                duty -> {
                    while (duty.rest(WHILE)) {
                        if (lull.hasCome()) {
                            work.run();
                            return;
                        }
                    }
                });
    }

    /** Whether all the time since the last look was one. */
    boolean hasCome() {
        var last = before;
        before = ready.getAsBoolean() ? worked.get() : WHILE.negated();
        return !last.isNegative()
                && !before.isNegative()
                && before.minus(last).compareTo(LITTLE_WORK) < 0;
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}

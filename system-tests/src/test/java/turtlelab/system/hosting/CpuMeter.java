package turtlelab.system.hosting;

import java.time.Duration;
import java.util.List;
import turtlelab.common.base.Clock;

/** A meter of the CPU time that some processes use from its creation on. */
final class CpuMeter {
    private final List<ProcessHandle> processes;
    private final long began = Clock.SYSTEM.nanos();
    private final Duration before;

    CpuMeter(List<ProcessHandle> processes) {
        this.processes = processes;
        before = total();
    }

    /** The mean number of busy cores so far. */
    double cores() {
        return (double) total().minus(before).toNanos()
                / Clock.SYSTEM.since(began).toNanos();
    }

    private Duration total() {
        return processes.stream()
                .flatMap(it -> it.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}

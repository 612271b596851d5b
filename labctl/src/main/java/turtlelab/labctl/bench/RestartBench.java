package turtlelab.labctl.bench;

import java.time.Duration;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.provider.StartOptions;
import turtlelab.labctl.render.ProgressReporter;

/** A benchmark of the time that all three nodes take from launch to healthy, with existing data. */
record RestartBench(BenchLab lab) {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    double millis() throws InterruptedException {
        var nodes = lab.live().spec().nodes();
        new LabProvider(lab.live(), ProgressReporter.silent(), TIMEOUT).stop(nodes);
        long start = System.nanoTime();
        new LabProvider(lab.live(), ProgressReporter.silent(), TIMEOUT).start(nodes, StartOptions.UNCOMPARED);
        return (System.nanoTime() - start) / 1e6;
    }
}

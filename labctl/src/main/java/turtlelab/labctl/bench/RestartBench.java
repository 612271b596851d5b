package turtlelab.labctl.bench;

import java.time.Duration;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.StopAction;
import turtlelab.labctl.render.ProgressReporter;

/** A benchmark of the time that all three nodes take from launch to healthy, with existing data. */
record RestartBench(BenchLab lab) {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    double millis() throws InterruptedException {
        var nodes = lab.lab().lab().nodes();
        new StopAction(lab.lab(), ProgressReporter.silent(), TIMEOUT).run(nodes);
        long start = System.nanoTime();
        new StartAction(lab.lab(), ProgressReporter.silent(), TIMEOUT).run(nodes);
        return (System.nanoTime() - start) / 1e6;
    }
}

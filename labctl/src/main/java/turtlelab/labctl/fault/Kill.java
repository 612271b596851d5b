package turtlelab.labctl.fault;

import java.time.Duration;
import turtlelab.drivers.api.Capability;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;

/** Ends a node's daemon with SIGKILL. Its files and the page cache stay. */
public record Kill(LiveLab lab, NodeSpec node) {

    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /**
     * Returns when the daemon has gone; at once when there is none.
     *
     * @throws LabFailure when it cannot be killed
     */
    public void strike() throws InterruptedException {
        Capabilities.require(lab, Capability.KILL);
        lab.signal(node, Signal.KILL);
        if (!Deadline.in(LIMIT, lab.time()).await(PAUSE, () -> lab.process(node).isEmpty())) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE, node.name() + " runs on in spite of SIGKILL");
        }
    }
}

package turtlelab.labctl.fault;

import java.time.Duration;
import turtlelab.drivers.api.Capability;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;

/**
 * A fault that kills a node's daemon with SIGKILL. Its files and the page cache are kept.
 */
public record Kill(LiveLab lab, NodeSpec node) {

    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /**
 * Returns once the daemon has exited, or immediately if none runs.
 * @throws LabFailure if it cannot be killed
 */
    public void strike() throws InterruptedException {
        Capabilities.require(lab, Capability.KILL);
        lab.signal(node, Signal.KILL);
        if (!Deadline.in(LIMIT, lab.time()).await(PAUSE, () -> lab.process(node).isEmpty())) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE, node.name() + " is still running after SIGKILL");
        }
    }
}

package turtlelab.labctl.fault.action;

import java.time.Duration;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;

/** A fault that kills a node's daemon with SIGKILL. Its files and the page cache are kept. */
public record KillFault(LiveLab lab, NodeSpec node) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Returns once the daemon has exited, or immediately if none runs.
     *
     * @throws LabException if it cannot be killed
     */
    public void inject() throws InterruptedException {
        CapabilityCheck.require(lab, DriverCapability.KILL);
        CapabilityCheck.requireSignallable(lab, node);
        lab.signal(node, Signal.KILL);
        if (!Deadline.in(TIMEOUT, lab.time())
                .await(POLL_INTERVAL, () -> lab.process(node).isEmpty())) {
            throw LabException.unavailable(node.name() + " is still running after SIGKILL");
        }
    }
}

package turtlelab.labctl.fault.action;

import java.time.Duration;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;

/**
 * A fault that suspends a node's daemon with SIGSTOP, like a long GC pause or a frozen VM: its
 * sockets stay open, and it resumes unaware that time has passed.
 */
public record PauseFault(LiveLab lab, NodeSpec node) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Returns once the daemon is suspended. */
    public void inject() throws InterruptedException {
        CapabilityCheck.require(lab, DriverCapability.PAUSE);
        CapabilityCheck.requireSignallable(lab, node);
        signalUntil(Signal.STOP, true);
    }

    /** Returns once the daemon has resumed, or immediately if none runs. */
    public void heal() throws InterruptedException {
        signalUntil(Signal.CONT, false);
    }

    private void signalUntil(Signal signal, boolean paused) throws InterruptedException {
        if (!lab.signal(node, signal)) {
            return;
        }
        boolean done = Deadline.in(TIMEOUT, lab.time()).await(POLL_INTERVAL, () -> isGoneOr(paused));
        if (!done) {
            throw LabException.unavailable("%s did not react to SIG%s".formatted(node.name(), signal));
        }
    }

    private boolean isGoneOr(boolean paused) {
        return lab.process(node)
                .map(NodeProcess::paused)
                .filter(it -> it != paused)
                .isEmpty();
    }
}

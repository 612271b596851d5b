package turtlelab.labctl.fault;

import java.time.Duration;
import turtlelab.drivers.api.Capability;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;

/**
 * A fault that suspends a node's daemon with SIGSTOP, like a long GC pause or a frozen VM: its sockets stay open, and it resumes unaware that time has passed.
 */
public record Pause(LiveLab lab, NodeSpec node) {

    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /**
 * Returns once the daemon is suspended.
 */
    public void strike() throws InterruptedException {
        Capabilities.require(lab, Capability.PAUSE);
        signalUntil(Signal.STOP, true);
    }

    /**
 * Returns once the daemon has resumed, or immediately if none runs.
 */
    public void heal() throws InterruptedException {
        signalUntil(Signal.CONT, false);
    }

    private void signalUntil(Signal signal, boolean paused) throws InterruptedException {
        if (!lab.signal(node, signal)) {
            return;
        }
        boolean done = Deadline.in(LIMIT, lab.time()).await(PAUSE, () -> isGoneOr(paused));
        if (!done) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "%s did not react to SIG%s".formatted(node.name(), signal));
        }
    }

    private boolean isGoneOr(boolean paused) {
        return lab.process(node).map(NodeProcess::paused).filter(it -> it != paused).isEmpty();
    }
}

package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An idempotent action that stops daemons gracefully (SIGTERM) and concurrently, with a timeout.
 */
public final class StopAction {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** The wait after SIGKILL, independent of the SIGTERM timeout. */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;

    /** Creates an action that waits this long for daemons to exit. */
    public StopAction(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
    }

    /**
     * Stops these nodes and waits until they have exited.
     *
     * @throws LabException if some are still running at the deadline
     */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        var stillRunning = stop(nodes);
        if (!stillRunning.isEmpty()) {
            var names = stillRunning.stream().map(NodeSpec::name).collect(Collectors.joining(" "));
            throw LabException.unavailable("still running %d s after SIGTERM: %s. `labctl kill %s` ends them at once."
                    .formatted(timeout.toSeconds(), names, names));
        }
    }

    /** Stops these nodes and kills those that do not exit in time. */
    public void runOrKill(List<NodeSpec> nodes) throws InterruptedException {
        var stillRunning = stop(nodes);
        var left = stillRunning.stream().filter(node -> !kill(node)).toList();
        if (!left.isEmpty()) {
            throw LabException.unavailable(
                    "cannot be killed: " + left.stream().map(NodeSpec::name).toList());
        }
    }

    private List<NodeSpec> stop(List<NodeSpec> nodes) throws InterruptedException {
        var exited = InParallel.map(nodes, this::stop);
        return nodes.stream().filter(node -> !exited.get(nodes.indexOf(node))).toList();
    }

    private boolean stop(NodeSpec node) {
        if (!lab.signal(node, Signal.TERM)) {
            var byHand = EndpointOwner.ofIdle(lab, node).process();
            progress.stage(
                    node.name(),
                    byHand.map(it -> "started by hand, so left running: kill " + it.pid())
                            .orElse("not running"));
            return true;
        }
        lab.signal(node, Signal.CONT); // a paused daemon handles SIGTERM only once resumed
        progress.stage(node.name(), "stopping");
        boolean exited = awaitExit(node, timeout);
        progress.stage(node.name(), exited ? "stopped" : "still running");
        return exited;
    }

    private boolean kill(NodeSpec node) {
        lab.signal(node, Signal.KILL);
        boolean exited = awaitExit(node, KILL_TIMEOUT);
        if (exited) {
            progress.stage(node.name(), "killed");
        }
        return exited;
    }

    private boolean awaitExit(NodeSpec node, Duration within) {
        try {
            return Deadline.in(within, lab.time())
                    .await(POLL_INTERVAL, () -> lab.process(node).isEmpty());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}

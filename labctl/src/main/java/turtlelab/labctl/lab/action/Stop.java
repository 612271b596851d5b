package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.render.Progress;

/**
 * An idempotent action that stops daemons gracefully (SIGTERM) and concurrently, with a timeout.
 */
public final class Stop {

    private static final Duration PAUSE = Duration.ofMillis(20);

    /**
 * The wait after SIGKILL, independent of the SIGTERM timeout.
 */
    private static final Duration GONE_WITHIN = Duration.ofSeconds(10);

    private final LiveLab lab;
    private final Progress progress;
    private final Duration limit;

    /**
 * Creates an action that waits this long for daemons to exit.
 */
    public Stop(LiveLab lab, Progress progress, Duration limit) {
        this.lab = lab;
        this.progress = progress;
        this.limit = limit;
    }

    /**
 * Stops these nodes and waits until they have exited.
 * @throws LabFailure if some are still running at the deadline
 */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        var stubborn = stop(nodes);
        if (!stubborn.isEmpty()) {
            var names = stubborn.stream().map(NodeSpec::name).collect(Collectors.joining(" "));
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "still running %d s after SIGTERM: %s. `labctl kill %s` ends them at once."
                            .formatted(limit.toSeconds(), names, names));
        }
    }

    /**
 * Stops these nodes and kills those that do not exit in time.
 */
    public void runOrKill(List<NodeSpec> nodes) throws InterruptedException {
        var stubborn = stop(nodes);
        var left = stubborn.stream().filter(node -> !kill(node)).toList();
        if (!left.isEmpty()) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "cannot be killed: " + left.stream().map(NodeSpec::name).toList());
        }
    }

    private List<NodeSpec> stop(List<NodeSpec> nodes) throws InterruptedException {
        var ended = InParallel.map(nodes, this::stop);
        return nodes.stream().filter(node -> !ended.get(nodes.indexOf(node))).toList();
    }

    private boolean stop(NodeSpec node) {
        if (!lab.signal(node, Signal.TERM)) {
            progress.stage(node.name(), "not running");
            return true;
        }
        lab.signal(node, Signal.CONT); // a paused daemon handles SIGTERM only once resumed
        progress.stage(node.name(), "stopping");
        boolean ended = ends(node, limit);
        progress.stage(node.name(), ended ? "stopped" : "still running");
        return ended;
    }

    private boolean kill(NodeSpec node) {
        lab.signal(node, Signal.KILL);
        boolean ended = ends(node, GONE_WITHIN);
        if (ended) {
            progress.stage(node.name(), "killed");
        }
        return ended;
    }

    private boolean ends(NodeSpec node, Duration within) {
        try {
            return Deadline.in(within, lab.time()).await(PAUSE, () -> lab.process(node).isEmpty());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}

package turtlelab.labctl.fault.event;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;

/**
 * The source of a lab's events: it follows the faults, and each node's process and status, until it is closed. It alone
 * decides whether a fault explains an exit. Thread-safe.
 */
public final class LabPoller implements AutoCloseable {
    private final Supplier<LiveLab> lab;
    private final LabListener listener;
    private final FaultPoller faults;
    private final PollerGroup threads;
    private final Map<NodeSpec, Optional<NodePoller>> nodes = new ConcurrentHashMap<>();
    private boolean isClosed;

    /** Starts polling. The listener has learnt of the present faults and nodes when this returns. */
    public LabPoller(Supplier<LiveLab> lab, LabListener listener) {
        this.lab = lab;
        this.listener = listener;
        faults = new FaultPoller(lab.get(), listener);
        threads = new PollerGroup(lab.get().time());
        pollLab();
        threads.add("faults", () -> {
            listener.awaitFaultPoll();
            pollLab();
            return Duration.ZERO;
        });
    }

    /** Reports at once what has changed among the faults and in the list of nodes. */
    public synchronized void pollLab() {
        if (isClosed) {
            return;
        }
        faults.poll();
        var current = lab.get().spec().nodes();
        for (var node : List.copyOf(nodes.keySet())) {
            if (!current.contains(node)) {
                Objects.requireNonNull(nodes.remove(node)).ifPresent(NodePoller::close);
            }
        }
        for (var node : current) {
            nodes.computeIfAbsent(node, _ -> listener.listenTo(node).map(it -> new NodePoller(lab, node, faults, it)));
        }
    }

    /** Also reports at once what has happened to the processes of these nodes. */
    public void pollProcesses(Predicate<NodeSpec> which) {
        pollLab();
        nodes.forEach((node, poller) -> poller.filter(_ -> which.test(node)).ifPresent(NodePoller::pollProcess));
    }

    /** Reports the last changes of faults, and stops. */
    @Override
    public void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
        }
        faults.poll();
        faults.close();
        threads.close();
        nodes.values().forEach(it -> it.ifPresent(NodePoller::close));
    }
}

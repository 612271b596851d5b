package turtlelab.features.lab;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.features.base.Waits;
import turtlelab.features.timeline.Timeline;
import turtlelab.features.timeline.TimelineEvent;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;

/**
 * A poller that adds a lab's faults and leader changes to the timeline, until it is closed. It asks each node on a
 * thread of its own, so that one that hangs does not delay the others.
 */
final class LabObserver implements AutoCloseable {
    private static final Duration FAULT_INTERVAL = Duration.ofMillis(50);
    private static final Duration NODE_INTERVAL = Duration.ofMillis(400);

    private final LiveLab lab;
    private final Timeline timeline;
    private final FaultRecorder faults;
    private final Set<NodeSpec> watched = new HashSet<>();
    /** When each running node was last seen running. */
    private final Map<String, Duration> lastUp = new HashMap<>();
    /** When each other node was found stopped or paused. */
    private final Map<String, Duration> downSince = new HashMap<>();

    private volatile boolean isClosed;
    private long term;

    LabObserver(LiveLab lab, Timeline timeline, FaultRecorder faults) {
        this.lab = lab;
        this.timeline = timeline;
        this.faults = faults;
        for (var node : lab.spec().nodes()) {
            timeline.addNode(node.name());
            lastUp.put(node.name(), timeline.now());
        }
        repeat("timeline-faults", FAULT_INTERVAL, () -> {
            faults.poll();
            watchNewNodes();
        });
    }

    FaultRecorder faults() {
        return faults;
    }

    private void repeat(String name, Duration interval, Runnable poll) {
        Thread.ofVirtual().name(name).start(() -> {
            boolean hasFailed = false;
            while (!isClosed) {
                try {
                    poll.run();
                    hasFailed = false;
                } catch (LabException | UncheckedIOException e) {
                    if (!hasFailed) {
                        timeline.add("the lab cannot be observed: " + e.getMessage());
                    }
                    hasFailed = true;
                }
                Waits.run(() -> lab.time().pause(interval));
            }
        });
    }

    private void watchNewNodes() {
        for (var node : lab.spec().nodes()) {
            if (watched.add(node)) {
                timeline.addNode(node.name());
                var client = lab.client(node);
                repeat("timeline-" + node.name(), NODE_INTERVAL, () -> poll(node, client));
            }
        }
    }

    private void poll(NodeSpec node, NodeClient client) {
        if (!lab.spec().nodes().contains(node)) {
            return;
        }
        var asked = timeline.now();
        var status = client.status().toOptional();
        if (status.isPresent()) {
            recordUp(node.name(), asked);
            recordLeader(node.name(), status.get());
        } else if (isUp(node)) {
            pollProcess(node);
        }
    }

    private synchronized boolean isUp(NodeSpec node) {
        return !isClosed && lastUp.containsKey(node.name());
    }

    /** Records at once what a command may have done to the lab. Nodes on other machines are too slow to ask. */
    void catchUp() {
        faults.poll();
        lab.spec().nodes().stream().filter(lab::hasLocalFiles).forEach(this::pollProcess);
    }

    private void pollProcess(NodeSpec node) {
        var asked = timeline.now();
        var process = lab.process(node);
        if (process.isPresent() && !process.get().paused()) {
            recordUp(node.name(), asked);
        } else {
            recordDown(node.name(), process.isEmpty() ? FaultKind.KILL : FaultKind.PAUSE, asked);
        }
    }

    /** Ignores an answer that is older than what is known. */
    private synchronized void recordUp(String node, Duration asked) {
        if (!isClosed && downSince.getOrDefault(node, Duration.ZERO).compareTo(asked) < 0) {
            lastUp.put(node, asked);
            if (downSince.remove(node) != null) {
                faults.recordUp(node);
            }
        }
    }

    private synchronized void recordDown(String node, FaultKind kind, Duration asked) {
        var seen = lastUp.get(node);
        if (!isClosed && seen != null && seen.compareTo(asked) < 0) {
            lastUp.remove(node);
            downSince.put(node, timeline.now());
            faults.recordDown(kind, node, seen);
        }
    }

    private synchronized void recordLeader(String node, NodeStatus status) {
        if (!isClosed && status.isLeader() && status.term() > term) {
            term = status.term();
            timeline.add(TimelineEvent.Kind.LEADER, node, "leader in term " + term);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}

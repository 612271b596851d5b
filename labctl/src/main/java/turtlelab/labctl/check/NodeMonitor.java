package turtlelab.labctl.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import turtlelab.checker.workload.HistoryRecorder;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;

/** A poller that records when a lab's nodes stop, start and crash, until closed. Thread-safe. */
final class NodeMonitor implements AutoCloseable {

    private static final int MAX_LOG_LINES = 2000;

    private final LiveLab lab;
    private final Map<NodeSpec, NodeExitTracker> trackers = new LinkedHashMap<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("node-monitor").factory());

    /** The nodes that a fatal fault has hit since the last poll. */
    private final Set<String> hit = ConcurrentHashMap.newKeySet();

    /** The nodes whose log labctl does not have, so that it cannot tell a crash from a stop. */
    private final Set<String> startedByHand = ConcurrentHashMap.newKeySet();

    private record Reporter(String node, HistoryRecorder recorder, Consumer<String> output)
            implements NodeExitTracker.Listener {
        @Override
        public void processChanged(boolean running) {
            recorder.processChanged(node, running);
        }

        @Override
        public void crashed(List<String> logLines) {
            output.accept("%s crashed: see `labctl logs %s`".formatted(node, node));
            recorder.crashed(node, logLines);
        }
    }

    NodeMonitor(LiveLab lab, Set<String> names, HistoryRecorder recorder, Consumer<String> output) {
        this.lab = lab;
        for (var name : names) {
            var node = lab.spec().node(name);
            var log = new NodeLogReader(() -> tail(node));
            var reporter = new Reporter(node.name(), recorder, output);
            trackers.put(node, new NodeExitTracker(pid(node), log, reporter));
        }
        long interval = lab.driver().requestTimeout().dividedBy(10).toMillis();
        var _ = executor.scheduleWithFixedDelay(this::poll, interval, interval, TimeUnit.MILLISECONDS);
    }

    void injected(Fault fault) {
        if (fault.kind().isFatal()) {
            hit.addAll(fault.nodes());
        }
    }

    private synchronized void poll() {
        trackers.forEach((node, tracker) -> {
            long pid = pid(node); // first: a fault is listed before it ends the process
            var faults = new FaultStore(lab.faultDaemon()).read().faults();
            if (hit.remove(node.name()) || startedByHand.contains(node.name())) {
                tracker.expectExit();
            }
            tracker.poll(pid, faults.stream().anyMatch(it -> it.mayTerminate(node.name())));
        });
    }

    /** A machine that cannot be reached runs no node that clients could use. */
    private long pid(NodeSpec node) {
        try {
            var owner = EndpointOwner.of(lab, node);
            if (owner instanceof EndpointOwner.StartedByHand) {
                startedByHand.add(node.name());
            }
            return owner.process().map(NodeProcess::pid).orElse(NodeExitTracker.NONE);
        } catch (LabException _) {
            hit.add(node.name());
            return NodeExitTracker.NONE;
        }
    }

    private List<String> tail(NodeSpec node) {
        try {
            return lab.lastLogLines(node, MAX_LOG_LINES);
        } catch (LabException _) {
            return List.of();
        }
    }

    @Override
    public synchronized void close() {
        executor.shutdown();
        poll();
        trackers.values().forEach(NodeExitTracker::finish);
        trackers.clear(); // for a poll that is already due
    }
}

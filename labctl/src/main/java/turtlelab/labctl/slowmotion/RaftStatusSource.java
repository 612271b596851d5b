package turtlelab.labctl.slowmotion;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LiveLab;

/** An event source that polls the Raft inspector of each current node, with one thread per node. */
final class RaftStatusSource implements LabEventSource {

    private static final Duration SCAN_INTERVAL = Duration.ofMillis(250);
    private static final Duration SSH_SCAN_INTERVAL = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** After a second without a report, the view says that the node does not respond. */
    private static final Duration MAX_PAUSE = Duration.ofMillis(400);

    private final Supplier<LiveLab> lab;

    private final Consumer<String> onFailedCall;

    RaftStatusSource(Supplier<LiveLab> lab, Consumer<String> onFailedCall) {
        this.lab = lab;

        this.onFailedCall = onFailedCall;
    }

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        var names = new ConcurrentHashMap<String, String>();
        var threads = new HashMap<NodeSpec, Thread>();
        try {
            while (true) {
                var now = lab.get();
                threads.values().removeIf(it -> !it.isAlive());
                for (var node : now.spec().nodes()) {
                    if (!threads.containsKey(node) && InspectorConnection.isAvailable(now, node)) {
                        var emitter = new RaftEventEmitter(node.name(), names, listener);
                        Runnable work = () -> followNode(now, node, emitter);
                        threads.put(
                                node, Thread.ofVirtual().name("raft-inspector").start(work));
                    }
                }
                now.time().pause(now.driver() instanceof MachineDriver ? SSH_SCAN_INTERVAL : SCAN_INTERVAL);
            }
        } finally {
            threads.values().forEach(Thread::interrupt);
        }
    }

    /** Returns when the node's daemon exits; the next scan connects to its successor. */
    private void followNode(LiveLab lab, NodeSpec node, RaftEventEmitter emitter) {
        try (var inspector = InspectorConnection.open(lab, node)) {
            for (var before = Optional.<RaftStatusReport>empty(); ; ) {
                long began = lab.time().nanos();
                inspector.send(emitter.nextRequest(began));
                var status = await(inspector);
                var latency = lab.time().since(began);
                emitter.emit(status, lab.time().nanos(), lab.faultDaemon().pace() != ClockSpeed.FULL);
                compare(node, before, status);
                before = Optional.of(status);
                lab.time().pause(new PollBackoff(emitter.pause(), MAX_PAUSE).after(latency));
            }
        } catch (IOException | InterruptedException _) {
            return;
        }
    }

    /** A report only signals these changes; other sources fetch the details. */
    private void compare(NodeSpec node, Optional<RaftStatusReport> before, RaftStatusReport now) {
        if (before.filter(it -> it.failures() == now.failures()).isEmpty()) {
            onFailedCall.accept(node.name());
        }
    }

    private RaftStatusReport await(InspectorConnection inspector) throws IOException {
        while (true) {
            try {
                return inspector.receive(TIMEOUT);
            } catch (SocketTimeoutException _) {
                // paused; another request would only queue up
            }
        }
    }
}

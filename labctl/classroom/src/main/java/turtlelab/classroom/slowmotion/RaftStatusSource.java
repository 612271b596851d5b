package turtlelab.classroom.slowmotion;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LiveLab;

/** An event source that watches the Raft inspector of each current node, with one thread per node. */
record RaftStatusSource(Supplier<LiveLab> lab, ChangeSignal changes, RaftEventSources.NodeObserver observer)
        implements LabEventSource {
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(250);
    private static final Duration SSH_RECONNECT_DELAY = Duration.ofSeconds(2);
    private static final Duration MAX_RECONNECT_DELAY = Duration.ofSeconds(10);

    /** The emitter may leave out the timer of a report that comes sooner than this after another. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(260);

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        var names = new ConcurrentHashMap<String, String>();
        var threads = new HashMap<NodeSpec, Thread>();
        var factory = Thread.ofPlatform().daemon().name("raft-inspector");
        var waiter = new ChangeWaiter(changes, lab.get().time());
        try {
            while (true) {
                var now = lab.get();
                threads.values().removeIf(it -> !it.isAlive());
                for (var node : now.spec().nodes()) {
                    if (!threads.containsKey(node) && InspectorConnection.isAvailable(now, node)) {
                        var emitter = new RaftEventEmitter(node.name(), names, listener);
                        Runnable work = () -> followNode(now, node, emitter);
                        threads.put(node, factory.start(work));
                    }
                }
                waiter.await(
                        now.driver() instanceof MachineDriver ? SSH_RECONNECT_DELAY : RECONNECT_DELAY,
                        MAX_RECONNECT_DELAY);
            }
        } finally {
            threads.values().forEach(Thread::interrupt);
        }
    }

    /** Returns when the node's daemon exits; a new thread connects to its successor. */
    private void followNode(LiveLab lab, NodeSpec node, RaftEventEmitter emitter) {
        var time = lab.time();
        try (var inspector = InspectorConnection.open(lab, node)) {
            var watch = new RaftStatusWatch(inspector, () -> observer.onSilence(node.name()));
            var timeout = SETTLE_TIME;
            long failures = -1;
            while (true) {
                long began = time.nanos();
                var status = watch.await(emitter.nextRequest(began), timeout);
                var waited = time.since(began);
                emitter.emit(status, time.nanos(), lab.faultDaemon().pace() != ClockSpeed.FULL);
                if (status.failures() != failures) {
                    failures = status.failures();
                    observer.onFailedCall(node.name());
                }
                timeout = waited.compareTo(SETTLE_TIME) < 0 ? SETTLE_TIME : observer.keepAliveInterval();
                if (waited.compareTo(emitter.pause()) < 0) {
                    time.pause(emitter.pause().minus(waited));
                }
            }
        } catch (IOException | InterruptedException _) {
            return;
        } finally {
            observer.onSilence(node.name());
        }
    }
}

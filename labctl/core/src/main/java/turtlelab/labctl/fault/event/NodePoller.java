package turtlelab.labctl.fault.event;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;

/** The polls of one node. Each has a thread of its own, so that a request that hangs delays no other. */
final class NodePoller {
    private final Supplier<LiveLab> lab;
    private final NodeSpec node;
    private final FaultPoller faults;
    private final NodeListener listener;
    private final ProcessTracker tracker;
    private final PollerGroup threads;

    /** Keeps lookups in order, so that an old result never follows a newer one. */
    private final Object lookupLock = new Object();

    private boolean isClosed;

    NodePoller(Supplier<LiveLab> lab, NodeSpec node, FaultPoller faults, NodeListener listener) {
        this.lab = lab;
        this.node = node;
        this.faults = faults;
        this.listener = listener;
        tracker = new ProcessTracker(node.name(), faults.tracker());
        threads = new PollerGroup(lab.get().time());
        threads.add("process", () -> {
            pollProcess();
            listener.awaitProcessPoll();
            return Duration.ZERO;
        });
        if (listener instanceof NodeListener.WithStatus withStatus) {
            threads.add("status", () -> {
                pollStatus(withStatus);
                withStatus.awaitStatusPoll();
                return Duration.ZERO;
            });
        }
    }

    void pollProcess() {
        synchronized (lookupLock) {
            long asked = lab.get().time().nanos();
            var owner = findOwner();
            var process = owner.flatMap(EndpointOwner::process);
            boolean isObservable = owner.isPresent() && !(owner.get() instanceof EndpointOwner.StartedByHand);
            deliver(() -> {
                faults.poll(); // after the lookup, since a fault is listed before it ends the process
                if (owner.isPresent()) {
                    listener.onProcess(process);
                } else {
                    listener.onMachineLost();
                }
                tracker.update(process, isObservable, asked).forEach(listener::onChange);
            });
        }
    }

    private Optional<EndpointOwner> findOwner() {
        try {
            return Optional.of(EndpointOwner.of(lab.get(), node));
        } catch (LabException _) {
            return Optional.empty();
        }
    }

    private void pollStatus(NodeListener.WithStatus receiver) {
        deliver(receiver::onStatusRequest);
        long asked = lab.get().time().nanos();
        var status = lab.get().client(node).status().toOptional();
        tracker.recordStatusRequest(status.isPresent(), asked);
        deliver(() -> receiver.onStatus(status));
    }

    private synchronized void deliver(Runnable call) {
        if (!isClosed) {
            call.run();
        }
    }

    /** No thread is interrupted inside the listener, where that would close a file that it writes. */
    void close() {
        synchronized (this) {
            isClosed = true;
        }
        threads.close();
        listener.close();
    }
}

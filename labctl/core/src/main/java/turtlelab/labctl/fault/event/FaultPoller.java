package turtlelab.labctl.fault.event;

import java.io.UncheckedIOException;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LiveLab;

/** The reader of a lab's fault file. Thread-safe. */
final class FaultPoller {
    private final FaultStore store;
    private final Clock time;
    private final LabListener listener;
    private final FaultTracker tracker = new FaultTracker();
    private boolean hasFailed;
    private boolean isClosed;

    FaultPoller(LiveLab lab, LabListener listener) {
        this.store = new FaultStore(lab.faultDaemon());
        this.time = lab.time();
        this.listener = listener;
    }

    FaultTracker tracker() {
        return tracker;
    }

    synchronized void poll() {
        if (isClosed) {
            return;
        }
        try {
            tracker.update(store.read(), store::readEnded, time.nanos(), FaultStore.now())
                    .forEach(listener::onFault);
            hasFailed = false;
        } catch (LabException | UncheckedIOException e) {
            if (!hasFailed) {
                listener.onError(e);
            }
            hasFailed = true;
        }
    }

    synchronized void close() {
        isClosed = true;
    }
}

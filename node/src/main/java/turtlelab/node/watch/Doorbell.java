package turtlelab.node.watch;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A signal that wakes the watch thread for new revisions or stream activity. It is on the path of every write, so it is nearly free while the thread is awake.
 */
final class Doorbell {
    private final AtomicBoolean rung = new AtomicBoolean();
    private volatile @Nullable Thread sleeper;

    /** Any thread; never blocks. */
    void ring() {
        if (!rung.get() && rung.compareAndSet(false, true)) {
            var asleep = sleeper;
            if (asleep != null) {
                LockSupport.unpark(asleep);
            }
        }
    }

    /**
 * Waits for a signal or the timeout; an earlier signal counts. One thread only.
 */
    void await(long nanos) {
        sleeper = Thread.currentThread();
        if (!rung.get()) {
            LockSupport.parkNanos(this, nanos);
        }
        sleeper = null;
        rung.set(false);
    }
}

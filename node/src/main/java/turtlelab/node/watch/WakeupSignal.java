package turtlelab.node.watch;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A signal that wakes the watch thread for new revisions or stream activity. It is on the path of
 * every write, so it is nearly free while the thread is awake.
 */
final class WakeupSignal {
    private final AtomicBoolean signaled = new AtomicBoolean();
    private volatile @Nullable Thread waiter;

    /** Any thread; never blocks. */
    void signal() {
        if (!signaled.get() && signaled.compareAndSet(false, true)) {
            var thread = waiter;
            if (thread != null) {
                LockSupport.unpark(thread);
            }
        }
    }

    /** Waits for a signal or the timeout; an earlier signal counts. One thread only. */
    void await(long nanos) {
        waiter = Thread.currentThread();
        if (!signaled.get()) {
            LockSupport.parkNanos(this, nanos);
        }
        waiter = null;
        signaled.set(false);
    }
}

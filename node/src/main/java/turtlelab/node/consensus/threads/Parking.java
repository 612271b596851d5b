package turtlelab.node.consensus.threads;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A wait strategy that parks the thread.
 */
final class Parking implements Rest {
    private volatile @Nullable Thread sleeper;

    @Override
    public void sleep(long nanos) {
        LockSupport.parkNanos(this, nanos);
    }

    /**
 * Makes the current thread the one to wake. Call before any {@link #wake}.
 */
    void own() {
        sleeper = Thread.currentThread();
    }

    @Override
    public void wake() {
        LockSupport.unpark(sleeper);
    }
}

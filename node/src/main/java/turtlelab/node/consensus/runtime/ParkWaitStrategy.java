package turtlelab.node.consensus.runtime;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A wait strategy that parks the thread. */
final class ParkWaitStrategy implements WaitStrategy {
    private volatile @Nullable Thread owner;

    @Override
    public void sleep(long nanos) {
        LockSupport.parkNanos(this, nanos);
    }

    /** Makes the current thread the one to wake. Call before any {@link #wake}. */
    void bindThread() {
        owner = Thread.currentThread();
    }

    @Override
    public void wake() {
        LockSupport.unpark(owner);
    }
}

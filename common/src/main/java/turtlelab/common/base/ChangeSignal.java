package turtlelab.common.base;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A signal that something has changed, for threads that would otherwise poll. It only counts, so any number of changes
 * wake a listener once, and no queue grows behind a slow one. Thread-safe.
 */
public final class ChangeSignal {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private long version;

    /** Ends the current or the next wait of every listener. */
    public void signal() {
        lock.lock();
        try {
            version++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Creates a listener. It knows nothing yet, so its first wait returns at once. */
    public Listener listen() {
        return new Listener();
    }

    /** One thread's position among the changes. It misses none if it reads the state after each wait. */
    public final class Listener {
        private long seen = -1;

        private Listener() {}

        /** Waits for a change since the previous wait; returns false after the timeout. */
        public boolean await(Duration timeout) throws InterruptedException {
            lock.lockInterruptibly();
            try {
                long left = timeout.toNanos();
                while (seen == version && left > 0) {
                    left = changed.awaitNanos(left);
                }
                boolean hasChanged = seen != version;
                seen = version;
                return hasChanged;
            } finally {
                lock.unlock();
            }
        }
    }
}

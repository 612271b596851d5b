package turtlelab.node.consensus.runtime;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A multi-producer, single-consumer queue that wakes the consumer only if it is asleep, so a
 * hand-off under load costs no system call. Unbounded; callers limit what they add.
 */
final class WakingQueue<T> {
    private final Queue<T> queue = new ConcurrentLinkedQueue<>();
    private final WaitStrategy waitStrategy;
    private volatile boolean asleep;

    WakingQueue(WaitStrategy waitStrategy) {
        this.waitStrategy = waitStrategy;
    }

    void add(T item) {
        queue.add(item);
        wake();
    }

    void wake() {
        if (asleep) {
            waitStrategy.wake();
        }
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Moves at most so many items into the list. */
    void drain(List<T> into, int max) {
        while (into.size() < max) {
            var item = queue.poll();
            if (item == null) {
                return;
            }
            into.add(item);
        }
    }

    /** Sleeps until an item arrives, a wakeup or the timeout. Consumer thread only. */
    void await(long nanos) {
        asleep = true;
        if (queue.isEmpty() && nanos > 0) {
            waitStrategy.sleep(nanos);
        }
        asleep = false;
    }
}

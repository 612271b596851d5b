package turtlelab.node.listener.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.HeapAccount;

/**
 * The memory of responses, which get it in the order of their arrival. A response's size is unknown until it is built,
 * so a turn reserves nothing. Instead, only the first waiter may acquire memory, and it stays first until it leaves.
 * Each response is identified by an owner object. Thread-safe and non-blocking.
 */
public final class MemoryQueue {
    /** How long a client may read nothing once another response waits for its memory. */
    public static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

    private final HeapAccount memory;

    @GuardedBy("this")
    private final SequencedMap<Object, Waiter> waiters = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Set<Object> holders = new HashSet<>();

    @GuardedBy("this")
    private final Map<Object, Runnable> awaitedListeners = new HashMap<>();

    /** How a wait ends. */
    public enum Turn {
        /** The wanted memory is available. */
        SHARED,
        /** No other response holds memory, so a longer wait would bring no more. */
        ALONE,
        /** The waiter has left the queue. */
        LEFT
    }

    private record Waiter(long bytes, CompletableFuture<Turn> turn) {}

    public MemoryQueue(HeapAccount memory) {
        this.memory = memory;
    }

    /** Acquires memory if it is available, and no other response has waited longer. */
    public synchronized boolean tryAcquire(Object owner, long bytes) {
        boolean isAcquired = isNext(owner) && memory.tryAcquire(bytes);
        if (isAcquired) {
            holders.add(owner);
        }
        return isAcquired;
    }

    /** As {@link #tryAcquire}, but overdraws the account if no other response holds memory. */
    public synchronized boolean tryAcquireOrOverdraw(Object owner, long bytes) {
        if (!holders.isEmpty() || !isNext(owner)) {
            return tryAcquire(owner, bytes);
        }
        memory.add(bytes);
        holders.add(owner);
        return true;
    }

    /** Releases all that an owner has acquired. Its listener does not run after this. */
    public synchronized void release(Object owner, long bytes) {
        holders.remove(owner);
        awaitedListeners.remove(owner);
        memory.release(bytes);
        wakeFirst();
    }

    /**
     * Waits until an owner without memory is first and this much is available. An owner that waits again keeps its
     * place. The future is completed under a lock, so its dependents must move to another thread.
     */
    public synchronized CompletableFuture<Turn> awaitTurn(Object owner, long bytes) {
        var waiter = new Waiter(bytes, new CompletableFuture<>());
        waiters.put(owner, waiter);
        awaitedListeners.values().forEach(Runnable::run);
        awaitedListeners.clear();
        wakeFirst();
        return waiter.turn;
    }

    /** Ends an owner's wait or turn, if it has one. */
    public synchronized void leave(Object owner) {
        var waiter = waiters.remove(owner);
        if (waiter != null) {
            waiter.turn.complete(Turn.LEFT);
            wakeFirst();
        }
    }

    /** Runs a listener once, under a lock, as soon as another response waits while this owner holds memory. */
    public synchronized void whenAwaited(Object owner, Runnable listener) {
        if (!holders.contains(owner)) {
            return;
        }
        if (waiters.isEmpty()) {
            awaitedListeners.put(owner, listener);
        } else {
            listener.run();
        }
    }

    public synchronized int waiterCount() {
        return waiters.size();
    }

    @GuardedBy("this")
    private boolean isNext(Object owner) {
        return waiters.isEmpty() || waiters.firstEntry().getKey().equals(owner);
    }

    @GuardedBy("this")
    private void wakeFirst() {
        if (waiters.isEmpty()) {
            return;
        }
        var first = waiters.firstEntry().getValue();
        if (holders.isEmpty()) {
            first.turn.complete(Turn.ALONE);
        } else if (first.bytes <= memory.available()) {
            first.turn.complete(Turn.SHARED);
        }
    }
}

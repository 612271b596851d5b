package turtlelab.node.front.room;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An asynchronous semaphore over bytes with a FIFO wait queue. Thread-safe, non-blocking, and lock-free while there are no waiters.
 */
public final class Room {
    private final long bytes;
    private final int mostWaiting;
    private final AtomicLong taken = new AtomicLong();
    private final Deque<Turn> waiting = new ArrayDeque<>();
    private volatile boolean somebodyWaits;

    private record Turn(long need, CompletableFuture<Boolean> come) {}

    /**
 * 
 * @param bytes the capacity
 * @param mostWaiting the queue length at which new waiters are rejected
 */
    public Room(long bytes, int mostWaiting) {
        this.bytes = bytes;
        this.mostWaiting = mostWaiting;
    }

    /**
 * The total capacity in bytes.
 */
    public long bytes() {
        return bytes;
    }

    /**
 * The bytes currently acquired.
 */
    public long taken() {
        return taken.get();
    }

    /**
 * Acquires the bytes immediately, ahead of any waiters, or returns false.
 */
    public boolean take(long more) {
        long now = taken.get();
        while (more <= bytes - now) {
            if (taken.compareAndSet(now, now + more)) {
                return true;
            }
            now = taken.get();
        }
        return false;
    }

    /**
 * Queues for the bytes, which are acquired if the result completes with true.
 */
    public CompletableFuture<Boolean> await(long need) {
        var turn = new Turn(need, new CompletableFuture<>());
        synchronized (waiting) {
            if (waiting.isEmpty() && take(need)) {
                turn.come.complete(true);
            } else if (need > bytes || waiting.size() >= mostWaiting) {
                turn.come.complete(false);
            } else {
                waiting.add(turn);
                somebodyWaits = true;
            }
        }
        if (!turn.come.isDone()) {
            serve(); // A concurrent release may have missed this waiter.
        }
        return turn.come;
    }

    /**
 * Releases bytes and grants them to waiters.
 */
    public void giveBack(long counted) {
        taken.addAndGet(-counted);
        if (somebodyWaits) {
            serve();
        }
    }

    /**
 * Cancels a wait, which may unblock the next waiter.
 */
    public void giveUp(CompletableFuture<Boolean> come) {
        if (come.complete(false)) {
            synchronized (waiting) {
                waiting.removeIf(turn -> turn.come.isDone());
            }
            serve();
        }
    }

    private void serve() {
        long back;
        do {
            back = 0;
            for (var turn : next()) {
                if (!turn.come.complete(true)) {
                    back += turn.need; // The wait was cancelled.
                }
            }
            taken.addAndGet(-back);
        } while (back > 0);
    }

    private List<Turn> next() {
        var served = new ArrayList<Turn>();
        synchronized (waiting) {
            for (var turn = waiting.peek(); turn != null && take(turn.need); ) {
                served.add(waiting.remove());
                turn = waiting.peek();
            }
            somebodyWaits = !waiting.isEmpty();
        }
        return served;
    }
}

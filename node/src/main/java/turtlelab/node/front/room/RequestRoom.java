package turtlelab.node.front.room;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Bounds what the requests of all clients hold together, whatever way they come: each asks with the
 * length that it announces, before it is read. Small ones have a room of their own, so that they
 * pass while large ones wait. Any thread; nothing here blocks.
 */
public final class RequestRoom {
    /** What never waits, in bytes; of a request that waits no more than this has been read. */
    public static final int SMALL_BYTES = 16 * 1024;

    /** At least; what was read of them is outside the heap. */
    private static final int MOST_WAITING = 512;

    private final Room small;
    private final Room large;
    private final Duration patience;

    /**
     * @param bytes for small requests, as much again for large ones, and for what has been read of
     *     those that wait
     * @param patience how long a large one may wait
     */
    public RequestRoom(long bytes, Duration patience) {
        this.small = new Room(bytes, 0);
        this.large =
                new Room(bytes, Math.clamp(bytes / SMALL_BYTES, MOST_WAITING, Integer.MAX_VALUE));
        this.patience = patience;
    }

    /** Whether so many bytes are to be taken at once or not at all. */
    public static boolean isSmall(long bytes) {
        return bytes <= SMALL_BYTES;
    }

    /** Takes what a small request holds, or nothing. */
    public boolean take(long bytes) {
        return small.take(bytes);
    }

    /** Waits for what a large request holds; false when others have held it for too long. */
    public CompletableFuture<Boolean> await(long bytes) {
        var come = large.await(charge(bytes));
        if (!come.isDone()) {
            var end = new CompletableFuture<Void>();
            var _ = end.thenRun(() -> large.giveUp(come));
            var _ = end.completeOnTimeout(null, patience.toNanos(), TimeUnit.NANOSECONDS);
            var _ = come.thenRun(() -> end.cancel(false));
        }
        return come;
    }

    /** Whoever waited has gone; it must still give back what it was given. */
    public void giveUp(CompletableFuture<Boolean> come) {
        large.giveUp(come);
    }

    /** A request that was let in holds nothing any more. */
    public void giveBack(long bytes) {
        if (isSmall(bytes)) {
            small.giveBack(bytes);
        } else {
            large.giveBack(charge(bytes));
        }
    }

    /** How much is taken now. */
    public long taken() {
        return small.taken() + large.taken();
    }

    /** The largest are alone in it. */
    private long charge(long bytes) {
        return Math.min(bytes, large.bytes());
    }
}

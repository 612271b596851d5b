package turtlelab.node.base;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The part of the heap that the data and the clients share. The limits of {@link HeapShares} add up to far more, so
 * that each resource can use much of the heap when it is used alone. Their accounts all draw on this total.
 * Thread-safe.
 */
public final class HeapTotal {
    /** All nodes of a process have one heap, and so one total. */
    public static final HeapTotal OF_PROCESS = new HeapTotal(HeapShares.COMMON_TOTAL);

    private final AtomicLong free;

    public HeapTotal(long bytes) {
        this.free = new AtomicLong(bytes);
    }

    /** Opens an account with the usual small reserve. */
    public HeapAccount openAccount(long limit) {
        return openAccount(limit, HeapShares.RESERVE);
    }

    /**
     * Opens an account that takes at most four fifths of what the others leave, so that clients can still connect.
     *
     * @param reserve what it may use without drawing on the total, so that other resources cannot starve it
     */
    public HeapAccount openAccount(long limit, long reserve) {
        return new HeapAccount(this, limit, reserve, false);
    }

    /** Opens an account that may take all that is left, because no client can be served without it. */
    public HeapAccount openPriorityAccount(long limit, long reserve) {
        return new HeapAccount(this, limit, reserve, true);
    }

    /** The bytes that are left. They are negative after memory was taken that could not be refused. */
    public long free() {
        return free.get();
    }

    /** Counts memory that cannot be refused and has no limit of its own. A negative amount returns it. */
    public void draw(long bytes) {
        free.addAndGet(-bytes);
    }
}

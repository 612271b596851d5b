package turtlelab.node.listener.http;

import turtlelab.node.base.HeapAccount;

/**
 * One connection's memory reservation for request headers beyond the usual few kilobytes. Jetty's
 * parser never shrinks its buffers, so it is held until the connection closes.
 */
final class HeaderBudget {
    /** The limit of Go's HTTP server. */
    static final int MAX_BYTES = 1 << 20;

    private static final int FREE_BYTES = 8 * 1024;

    private final HeapAccount memory;
    private long reserved;
    private boolean released;

    /** Creates a budget that draws on shared memory. */
    HeaderBudget(HeapAccount memory) {
        this.memory = memory;
    }

    /** Reserves memory for the header bytes read so far; false if none is available. */
    synchronized boolean mayGrow(int bytes) {
        long more = bytes - reserved - FREE_BYTES;
        if (more <= 0) {
            return true;
        }
        if (released || !memory.tryAcquire(more)) {
            return false;
        }
        reserved += more;
        return true;
    }

    synchronized boolean hasReservation() {
        return reserved > 0;
    }

    synchronized void release() {
        released = true;
        memory.release(reserved);
        reserved = 0;
    }
}

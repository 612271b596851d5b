package turtlelab.node.front.http;

import turtlelab.node.front.room.Room;

/**
 * One connection's memory reservation for request headers beyond the usual few kilobytes. Jetty's parser never shrinks its buffers, so it is held until the connection closes.
 */
final class LongHead {
    /**
 * The limit of Go's HTTP server.
 */
    static final int MOST_BYTES = 1 << 20;

    private static final int FREE_BYTES = 8 * 1024;

    private final Room room;
    private long taken;
    private boolean ended;

    /**
 * Creates a budget that draws on shared memory.
 */
    LongHead(Room room) {
        this.room = room;
    }

    /**
 * Reserves memory for the header bytes read so far; false if none is available.
 */
    synchronized boolean mayGrow(int bytes) {
        long more = bytes - taken - FREE_BYTES;
        if (more <= 0) {
            return true;
        }
        if (ended || !room.take(more)) {
            return false;
        }
        taken += more;
        return true;
    }

    synchronized boolean holdsRoom() {
        return taken > 0;
    }

    synchronized void end() {
        ended = true;
        room.giveBack(taken);
        taken = 0;
    }
}

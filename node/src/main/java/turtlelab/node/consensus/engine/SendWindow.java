package turtlelab.node.consensus.engine;

/**
 * A congestion window for bulk data to one follower. All other messages to it queue behind that
 * data, and a follower that gets none for too long starts an election. So the window is what the
 * link carries within its round trip and two fifths of an election timeout. Jitter below that does
 * not shrink it.
 */
final class SendWindow {
    private static final int MIN_CHUNK_BYTES = 4 << 10;
    private static final int MIN_CHUNKS = 4;

    private final EngineConfig config;
    private final int minWindow;
    private final long maxWindow;
    private final long queueTicks;
    private long window;
    private long baseRoundTrip = Integer.MAX_VALUE;
    private long slowedAt = -1;

    /**
     * A chunk in flight.
     *
     * @param inFlight the unacknowledged bytes when it was sent, its own included
     */
    record Flight(long bytes, long inFlight, long sentAt) {}

    SendWindow(EngineConfig config) {
        this.config = config;
        this.minWindow = Math.min(MIN_CHUNK_BYTES, config.chunkBytes());
        this.maxWindow = (long) config.chunkBytes() * config.chunksInFlight();
        this.queueTicks = config.raft().electionTicks() * 2L / 5;
        this.window = minWindow;
    }

    /** The size of the next chunk. */
    int nextChunkBytes() {
        return Math.clamp(window / MIN_CHUNKS, minWindow, config.chunkBytes());
    }

    /** Whether another chunk may be sent with this many bytes in flight. */
    boolean hasRoom(long inFlight) {
        return inFlight + nextChunkBytes() <= window;
    }

    /** The bytes that may be sent with this many in flight. */
    int room(long inFlight) {
        return Math.clamp(window - inFlight, 0, Integer.MAX_VALUE);
    }

    /** Records an acknowledgement. The window at most doubles or halves in one round trip. */
    void onAck(Flight flight, long now) {
        long took = Math.max(1, now - flight.sentAt());
        // The delay of a single small chunk is the link's own, also if the link has become slower.
        baseRoundTrip = flight.inFlight() <= minWindow ? took : Math.min(baseRoundTrip, took);
        long target = baseRoundTrip + queueTicks;
        long carried = flight.inFlight() * target / took;
        if (took <= target) {
            window = Math.clamp(carried, window, Math.min(maxWindow, window + flight.bytes()));
        } else if (flight.sentAt() > slowedAt) {
            slowedAt = now;
            window = Math.clamp(carried, Math.max(minWindow, window / 2), window);
        }
    }
}

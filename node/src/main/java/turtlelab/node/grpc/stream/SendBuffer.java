package turtlelab.node.grpc.stream;

/** The account of one stream's unsent bytes in the {@link SendBudget}, which its transport keeps. Thread-safe. */
public final class SendBuffer {
    /** The objects that a transport creates for each write. */
    private static final int WRITE_OVERHEAD = 256;

    private final SendBudget budget;
    private final ResponseFormat format;
    private long unsent;
    private boolean isAwaited;
    private boolean isClosed;

    public SendBuffer(SendBudget budget, ResponseFormat format) {
        this.budget = budget;
        this.format = format;
    }

    public ResponseFormat format() {
        return format;
    }

    /** Whether a response of this size may be sent whole. */
    public boolean hasRoomFor(long bytes) {
        return bytes <= budget.window() || budget.hasRoomForLarge(bytes * format.copies());
    }

    /** How many of a response's remaining bytes may be sent now. */
    int partSize(int remaining) {
        return hasRoomFor(remaining) ? remaining : Math.min(remaining, budget.window());
    }

    /** Whether the stream may send another response. */
    public boolean isReady() {
        return isBelow(budget.window());
    }

    boolean isEmpty() {
        return isBelow(1);
    }

    private synchronized boolean isBelow(int limit) {
        isAwaited |= unsent >= limit;
        return unsent < limit;
    }

    /** Counts a write, and returns the amount to release once it has left. */
    public synchronized long add(int bytes) {
        long amount = isClosed ? 0 : WRITE_OVERHEAD + (long) bytes * format.copies();
        unsent += amount;
        budget.add(amount);
        return amount;
    }

    /** Releases the amount of finished writes, and returns whether the stream waits to be told. */
    public synchronized boolean release(long amount) {
        if (!isClosed) {
            unsent -= amount;
            budget.add(-amount);
        }
        boolean wasAwaited = isAwaited;
        isAwaited = false;
        return wasAwaited;
    }

    /** Releases everything, because the call has ended. */
    public synchronized void close() {
        release(unsent);
        isClosed = true;
    }
}

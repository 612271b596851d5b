package turtlelab.node.grpc.stream;

import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;

/**
 * The memory budget for what all streams have handed to their connections. Large responses may fill half of it. The
 * rest is given out as windows that shrink as it fills, so clients that have stopped reading can slow other streams
 * down, but never stop them. Thread-safe.
 */
public final class SendBudget {
    /** Every stream may buffer this much. The limit on open streams accounts for it. */
    private static final int MIN_WINDOW = 2 * 1024;

    private static final int MAX_WINDOW = 64 * 1024;
    private static final int WINDOWS_IN_FREE_SPACE = 128;

    private final HeapAccount memory;

    public SendBudget(long capacity) {
        this.memory = HeapTotal.OF_PROCESS.openPriorityAccount(capacity, HeapShares.RESERVE);
    }

    /** The bytes that one stream may currently buffer. */
    int window() {
        return Math.clamp(memory.available() / WINDOWS_IN_FREE_SPACE, MIN_WINDOW, MAX_WINDOW);
    }

    boolean hasRoomForLarge(long bytes) {
        return memory.used() + bytes <= memory.limit() / 2 && bytes <= memory.available() / 2;
    }

    void add(long bytes) {
        memory.add(bytes);
    }
}

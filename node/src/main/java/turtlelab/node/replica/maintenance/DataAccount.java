package turtlelab.node.replica.maintenance;

import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;

/**
 * The replicated state's draw on the {@link HeapTotal}. A member applies whatever is in the log, so the data may
 * overdraw the total, and clients then get less. If they keep what they hold, the data has to stop growing.
 * Thread-safe.
 */
final class DataAccount {
    private final HeapTotal total;
    private final HeapAccount memory;
    private final HeapAccount workingSet;
    private boolean isClosed;

    /** The part of the total's deficit that growing data has caused. Clients alone never raise an alarm. */
    private volatile long overdraft;

    DataAccount(HeapTotal total) {
        this.total = total;
        this.memory = total.openAccount(Long.MAX_VALUE);
        this.workingSet = total.openAccount(Long.MAX_VALUE);
    }

    /** The working set grows with the state file. It yields to the data, which must be able to reach its limit. */
    synchronized void update(long heapBytes, long fileBytes) {
        if (isClosed) {
            return;
        }
        long room = Math.clamp(HeapShares.DATA - heapBytes, 0, HeapShares.WORKING_SET);
        workingSet.add(Math.min(fileBytes, room) - workingSet.used());
        long growth = heapBytes - memory.used();
        memory.add(growth);
        overdraft = Math.max(0, Math.min(overdraft + growth, -total.free()));
    }

    boolean isExhausted() {
        return overdraft > HeapShares.DATA_OVERDRAFT;
    }

    synchronized void close() {
        update(0, 0);
        isClosed = true;
    }
}

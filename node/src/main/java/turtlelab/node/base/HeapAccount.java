package turtlelab.node.base;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that one resource uses, within its own limit and the {@link HeapTotal}. Thread-safe and lock-free. Accounts
 * that acquire at the same moment may overdraw the total by one acquisition each.
 */
public final class HeapAccount {
    private final HeapTotal total;
    private final long limit;
    private final long reserve;
    private final boolean hasPriority;
    private final AtomicLong used = new AtomicLong();

    HeapAccount(HeapTotal total, long limit, long reserve, boolean hasPriority) {
        this.total = total;
        this.limit = limit;
        this.reserve = reserve;
        this.hasPriority = hasPriority;
    }

    public long limit() {
        return limit;
    }

    public long used() {
        return used.get();
    }

    /** The bytes that could be acquired now. */
    public long available() {
        return availableAt(used.get());
    }

    public boolean tryAcquire(long bytes) {
        for (long before = used.get(); bytes <= availableAt(before); before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                updateTotal(before, before + bytes);
                return true;
            }
        }
        return false;
    }

    /** Counts memory that cannot be refused, or that the caller has found available. */
    public void add(long bytes) {
        long before = used.getAndAdd(bytes);
        updateTotal(before, before + bytes);
    }

    public void release(long bytes) {
        add(-bytes);
    }

    private long availableAt(long usedBytes) {
        long free = total.free();
        long leftToOthers = hasPriority ? 0 : (free + Math.max(0, usedBytes - reserve)) / 5;
        return Math.clamp(limit - usedBytes, 0, Math.max(0, reserve - usedBytes) + Math.max(0, free - leftToOthers));
    }

    private void updateTotal(long before, long after) {
        if (before > reserve || after > reserve) {
            total.draw(Math.max(after, reserve) - Math.max(before, reserve));
        }
    }
}

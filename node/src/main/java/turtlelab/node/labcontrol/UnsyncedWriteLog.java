package turtlelab.node.labcontrol;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import turtlelab.common.base.Clock;

/**
 * An undo log of the writes that no fsync covers yet, with which a lab simulates a power loss.
 *
 * <p>Like the kernel's page cache it keeps a bounded amount for a bounded time: older writes count
 * as written back. Thread-safe.
 */
final class UnsyncedWriteLog {
    /** Linux's default for {@code vm.dirty_expire_centisecs}. */
    static final Duration WRITEBACK_AGE = Duration.ofSeconds(30);

    static final int MAX_BYTES = 4 << 20;
    private static final int ENTRY_OVERHEAD = 128;

    private final Clock clock;

    /** File access shares this lock. A power loss takes it for good. */
    private final ReadWriteLock power = new ReentrantReadWriteLock();

    private final Deque<Entry> entries = new ArrayDeque<>();
    private long bytes;
    private long sequence;

    /** An operation on a file. */
    interface Operation {
        void run() throws IOException;
    }

    /** Reads what a write will replace, and returns the operation that restores it. */
    interface UndoSource {
        Operation capture() throws IOException;
    }

    private record Entry(Object file, long sequence, long nanos, int bytes, Operation undo) {}

    UnsyncedWriteLog(Clock clock) {
        this.clock = clock;
    }

    /** Runs a write that replaces {@code length} bytes of the file. */
    void write(Object file, long length, UndoSource source, Operation write) throws IOException {
        if (length > MAX_BYTES) {
            barrier(write);
            return;
        }
        access(() -> {
            var undo = source.capture();
            write.run();
            add(file, (int) length + ENTRY_OVERHEAD, undo);
        });
    }

    /** Runs an fsync. One that a power loss overtakes never returns, so nothing is acknowledged. */
    void sync(Object file, Operation sync) throws IOException {
        long covered = lastSequence();
        sync.run();
        access(() -> forget(it -> it.file().equals(file) && it.sequence() <= covered));
    }

    /** Runs an operation that cannot be undone; all earlier writes then count as written back. */
    void barrier(Operation operation) throws IOException {
        access(() -> {
            forget(_ -> true);
            operation.run();
        });
    }

    /** Runs an operation, or blocks until the process ends if the power is lost. */
    void access(Operation operation) throws IOException {
        power.readLock().lock();
        try {
            operation.run();
        } finally {
            power.readLock().unlock();
        }
    }

    /** Undoes the unsynced writes and blocks other threads' file access; returns their number. */
    int losePower() throws IOException {
        power.writeLock().lock();
        synchronized (this) {
            writeBack();
            int count = entries.size();
            while (!entries.isEmpty()) {
                entries.removeLast().undo().run();
            }
            return count;
        }
    }

    private synchronized long lastSequence() {
        return sequence;
    }

    private synchronized void add(Object file, int size, Operation undo) {
        entries.add(new Entry(file, ++sequence, clock.nanos(), size, undo));
        bytes += size;
        writeBack();
    }

    private void writeBack() {
        while (!entries.isEmpty()
                && (bytes > MAX_BYTES || clock.since(entries.getFirst().nanos()).compareTo(WRITEBACK_AGE) > 0)) {
            bytes -= entries.removeFirst().bytes();
        }
    }

    private synchronized void forget(Predicate<Entry> durable) {
        for (var each = entries.iterator(); each.hasNext(); ) {
            var entry = each.next();
            if (durable.test(entry)) {
                bytes -= entry.bytes();
                each.remove();
            }
        }
    }
}

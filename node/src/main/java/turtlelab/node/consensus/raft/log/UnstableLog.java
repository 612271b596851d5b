package turtlelab.node.consensus.raft.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;

/**
 * A tracker of pending disk writes and of the last durable index. Truncating the log lowers the
 * indexes of pending tasks, so an entry never counts as durable through the one it replaced.
 */
public final class UnstableLog {
    private final Deque<Pending> pending = new ArrayDeque<>();

    /** The number of the latest disk task. */
    private long number;

    /** The log in memory is synced up to this index. Invariant: {@code persisted < unsavedFrom}. */
    private long persisted;

    /** The index of the first entry that has not been given to a disk task yet. */
    private long unsavedFrom;

    /** The hard state in the latest disk task, which may not be synced yet. */
    private HardState saved;

    /** The hard state that is synced, and would therefore survive a crash (thesis 3.8). */
    private HardState onDisk;

    /** The position of an installed snapshot at which the log on disk must still be restarted, if any. */
    private @Nullable LogPosition restart;

    public UnstableLog(HardState saved, long persisted) {
        this.saved = saved;
        this.onDisk = saved;
        this.persisted = persisted;
        this.unsavedFrom = persisted + 1;
    }

    private record Pending(long number, long last, HardState hardState) {}

    /** The last index up to which the log in memory is on disk. */
    public long persisted() {
        return persisted;
    }

    /** The durable term and vote. */
    public HardState onDisk() {
        return onDisk;
    }

    /** Records that the log was truncated from this index on. */
    public void truncateFrom(long index) {
        unsavedFrom = Math.min(unsavedFrom, index);
        limit(index - 1);
    }

    /** Records that a snapshot, which is already durable in the state machine, has replaced the log. */
    public void restart(LogPosition position) {
        restart = position;
        limit(position.index());
        persisted = position.index();
        unsavedFrom = position.index() + 1;
    }

    /** Records that the disk tasks up to this number are synced. */
    public void done(long upTo) {
        while (!pending.isEmpty() && pending.getFirst().number() <= upTo) {
            var task = pending.removeFirst();
            persisted = Math.max(persisted, task.last());
            onDisk = task.hardState();
        }
    }

    /** The tasks that bring the disk up to date with memory. */
    public List<DiskTask> take(LogWindow log, HardState now) {
        var tasks = new ArrayList<DiskTask>(1);
        if (restart != null) {
            saved = now;
            tasks.add(new DiskTask.Restart(next(restart.index()), restart, now));
            restart = null;
        }
        boolean mustSync = now.term() != saved.term() || !now.vote().equals(saved.vote());
        if (mustSync || unsavedFrom <= log.lastIndex()) {
            var entries = log.slice(unsavedFrom, log.lastIndex(), Long.MAX_VALUE);
            var changed = now.equals(saved) ? null : now;
            saved = now;
            tasks.add(new DiskTask.Write(next(log.lastIndex()), changed, entries));
            unsavedFrom = log.lastIndex() + 1;
        }
        return tasks;
    }

    private long next(long last) {
        pending.addLast(new Pending(++number, last, saved));
        return number;
    }

    private void limit(long index) {
        persisted = Math.min(persisted, index);
        var tasks = List.copyOf(pending);
        pending.clear();
        for (var task : tasks) {
            long last = Math.min(task.last(), index);
            pending.addLast(new Pending(task.number(), last, task.hardState()));
        }
    }
}

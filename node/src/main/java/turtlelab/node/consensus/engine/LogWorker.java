package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.node.consensus.raft.log.DiskTask;
import turtlelab.node.consensus.wal.LogStore;

/** The log thread's logic: writes a batch of tasks, syncs once, and reports completion. */
public final class LogWorker {
    private final LogStore store;

    public LogWorker(LogStore store) {
        this.store = store;
    }

    /** A task for the log thread, executed strictly in order. */
    public sealed interface Task {
        record Persist(DiskTask task) implements Task {}

        /** Entries up to the index are in durable state and old enough to be truncated. */
        record Release(long upTo) implements Task {}

        /** Reads entries for a {@link LogBackfill}. */
        record Read(long transfer, LogStore.EntryRange range) implements Task {}
    }

    /** Any failure is fatal: nothing may be acknowledged after it. */
    public void run(List<Task> tasks, Consumer<EngineEvent> done) throws IOException {
        long written = 0;
        for (var task : tasks) {
            switch (task) {
                case Task.Persist(DiskTask.Write write) -> {
                    store.append(write.hardState(), write.entries());
                    written = write.number();
                }
                case Task.Persist(DiskTask.Restart restart) -> {
                    store.restart(restart.position(), restart.hardState());
                    written = restart.number();
                }
                case Task.Release(var upTo) -> store.release(upTo);
                case Task.Read _ -> {} // after the sync, which others wait for
            }
        }
        if (written > 0) {
            store.sync();
            done.accept(new EngineEvent.Persisted(written));
        }
        for (var task : tasks) {
            if (task instanceof Task.Read(var transfer, var range)) {
                done.accept(new EngineEvent.EntriesRead(transfer, store.read(range)));
            }
        }
    }
}

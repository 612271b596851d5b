package turtlelab.node.replica.maintenance;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.zip.Checksum;
import turtlelab.node.base.DurationHistogram;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.SerialWorker;
import turtlelab.node.base.concurrent.WorkerFactory;
import turtlelab.node.state.Command;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.corruption.HashCheckpoint;
import turtlelab.node.state.corruption.StateHashes;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.storage.StateSnapshotReader;

/**
 * Maintenance of a replica's storage. Slow reads run on the {@code maintenance} thread; file
 * changes run as short tasks on the apply thread, so that requests proceed in between.
 */
public final class StoreMaintenance implements Maintenance, AutoCloseable {
    private static final int MAX_WAITING = 16;
    private static final long COMPACTION_NANOS = 10_000_000;

    private final MaintenanceAccess replica;
    private final TimeSource time;
    private final SerialWorker thread;
    private final ApplyThreadTasks applyTasks;
    private final MaintenanceMetrics metrics = new MaintenanceMetrics();
    private final HashCheckpoints checkpoints = new HashCheckpoints();
    private final CorruptionGate corruptionGate = new CorruptionGate();
    private final AtomicBoolean compactingFurther = new AtomicBoolean();
    private final ConcurrentLinkedQueue<CompletableFuture<Void>> awaitingCompaction = new ConcurrentLinkedQueue<>();

    public StoreMaintenance(MaintenanceAccess replica, WorkerFactory workers, TimeSource time) {
        this.replica = replica;
        this.time = time;
        this.thread = workers.worker("maintenance", MAX_WAITING);
        this.applyTasks = new ApplyThreadTasks(replica);
    }

    /**
     * Advances a compaction even while nothing is applied, using a tenth of the time. Timer thread,
     * ten times a second.
     */
    public void tick() {
        if (replica.state().isCompacting()) {
            if (compactingFurther.compareAndSet(false, true) && !replica.betweenBatches(this::compactFurther)) {
                compactingFurther.set(false);
            }
        } else {
            for (var waiting = awaitingCompaction.poll(); waiting != null; waiting = awaitingCompaction.poll()) {
                waiting.complete(null);
            }
        }
    }

    @Override
    public CompletableFuture<KvHash> etcdHash(long revision, BiConsumer<Checksum, KvTables.Version> encoder) {
        return inBackground(metrics.kvHashes(), () -> replica.state().kv().etcdHash(revision, encoder));
    }

    @Override
    public CompletableFuture<KvHash> kvHash(long revision) {
        return inBackground(metrics.kvHashes(), () -> replica.state().kv().hash(revision));
    }

    @Override
    public CompletableFuture<Integer> hash() {
        return inBackground(metrics.hashes(), () -> replica.state().hash());
    }

    /**
     * If the command just applied requests a hash checkpoint, returns the action that publishes it
     * at the end of the batch. Apply thread.
     */
    public Optional<Runnable> checkpoint(Command command, long index) {
        if (!command.equals(HashCheckpoint.MARKER)) {
            return Optional.empty();
        }
        var checkpoint = replica.state().checkpoint(index);
        return Optional.of(() -> checkpoints.add(checkpoint));
    }

    @Override
    public CompletableFuture<Optional<StateHashes>> stateHashes(StateHashes.Request request) {
        return checkpoints
                .at(request.index())
                .thenApplyAsync(
                        checkpoint -> checkpoint.flatMap(it ->
                                StateHashes.of(it, request, replica.state().kv())),
                        thread);
    }

    @Override
    public CorruptionGate corruptionGate() {
        return corruptionGate;
    }

    @Override
    public CompletableFuture<StateSnapshotReader> snapshot() {
        return applyTasks.get(replica::snapshot, StateSnapshotReader::close);
    }

    @Override
    public CompletableFuture<Void> compacted() {
        var done = new CompletableFuture<Void>();
        awaitingCompaction.add(done);
        return done;
    }

    @Override
    public CompletableFuture<Void> defragment() {
        long from = time.nanos();
        metrics.defragmenting().incrementAndGet();
        return new Defragmentation(replica, applyTasks, thread).run().whenComplete((_, failure) -> {
            metrics.defragmenting().decrementAndGet();
            if (failure == null) {
                metrics.defragmentations().add(time.nanos() - from);
            }
        });
    }

    @Override
    public MaintenanceMetrics metrics() {
        return metrics;
    }

    /** Rejects new work; running reads find the storage retired. */
    @Override
    public void close() {
        thread.shutdown();
    }

    private <T> CompletableFuture<T> inBackground(DurationHistogram histogram, Supplier<T> work) {
        return CompletableFuture.supplyAsync(() -> timed(histogram, work), thread);
    }

    private <T> T timed(DurationHistogram histogram, Supplier<T> work) {
        long from = time.nanos();
        var done = work.get();
        histogram.add(time.nanos() - from);
        return done;
    }

    private void compactFurther() {
        var until = time.nanos() + COMPACTION_NANOS;
        while (replica.state().isCompacting() && time.nanos() - until < 0) {
            replica.publish();
        }
        if (!replica.state().isCompacting()) {
            replica.commit();
        }
        compactingFurther.set(false);
    }
}

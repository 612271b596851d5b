package turtlelab.node.replica.upkeep;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import turtlelab.node.base.Durations;
import turtlelab.node.base.Time;
import turtlelab.node.base.work.Crew;
import turtlelab.node.base.work.Worker;
import turtlelab.node.state.Command;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.sum.Cut;
import turtlelab.node.state.sum.Sums;
import turtlelab.node.storage.ImageReader;

/**
 * Maintenance of a replica's storage. Slow reads run on the {@code maintenance} thread; file changes run as short tasks on the apply thread, so that requests proceed in between.
 */
public final class StoreUpkeep implements Upkeep, AutoCloseable {
    private static final int MOST_WAITING = 16;
    private static final long COMPACTION_NANOS = 10_000_000;

    private final Inside inside;
    private final Time time;
    private final Worker thread;
    private final Errands errands;
    private final UpkeepFigures figures = new UpkeepFigures();
    private final Cuts cuts = new Cuts();
    private final Soundness soundness = new Soundness();
    private final AtomicBoolean compactingFurther = new AtomicBoolean();
    private final ConcurrentLinkedQueue<CompletableFuture<Void>> awaitingCompaction =
            new ConcurrentLinkedQueue<>();

    public StoreUpkeep(Inside inside, Crew crew, Time time) {
        this.inside = inside;
        this.time = time;
        this.thread = crew.worker("maintenance", MOST_WAITING);
        this.errands = new Errands(inside);
    }

    /**
 * Advances a compaction even while nothing is applied, using a tenth of the time. Timer thread, ten times a second.
 */
    public void tick() {
        if (inside.state().isCompacting()) {
            if (compactingFurther.compareAndSet(false, true)
                    && !inside.betweenBatches(this::compactFurther)) {
                compactingFurther.set(false);
            }
        } else {
            for (var waiting = awaitingCompaction.poll();
                    waiting != null;
                    waiting = awaitingCompaction.poll()) {
                waiting.complete(null);
            }
        }
    }

    @Override
    public CompletableFuture<KvHash> kvHash(long revision) {
        return aside(figures.kvHashes(), () -> inside.state().kv().hash(revision));
    }

    @Override
    public CompletableFuture<Integer> hash() {
        return aside(figures.hashes(), () -> inside.state().hash());
    }

    /**
 * If the command just applied requests a hash checkpoint, returns the action that publishes it at the end of the batch. Apply thread.
 */
    public Optional<Runnable> cut(Command command, long index) {
        if (!command.equals(Cut.HERE)) {
            return Optional.empty();
        }
        var cut = inside.state().cut(index);
        return Optional.of(() -> cuts.add(cut));
    }

    @Override
    public CompletableFuture<Optional<Sums>> sums(Sums.Question question) {
        return cuts.at(question.index())
                .thenApplyAsync(
                        cut -> cut.flatMap(it -> Sums.of(it, question, inside.state().kv())),
                        thread);
    }

    @Override
    public Soundness soundness() {
        return soundness;
    }

    @Override
    public CompletableFuture<ImageReader> image() {
        return errands.get(inside::image, ImageReader::close);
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
        figures.defragmenting().incrementAndGet();
        return new Defragmentation(inside, errands, thread)
                .run()
                .whenComplete(
                        (_, failure) -> {
                            figures.defragmenting().decrementAndGet();
                            if (failure == null) {
                                figures.defragmentations().add(time.nanos() - from);
                            }
                        });
    }

    @Override
    public UpkeepFigures figures() {
        return figures;
    }

    /**
 * Rejects new work; running reads find the storage retired.
 */
    @Override
    public void close() {
        thread.dismiss();
    }

    private <T> CompletableFuture<T> aside(Durations durations, Supplier<T> work) {
        return CompletableFuture.supplyAsync(() -> timed(durations, work), thread);
    }

    private <T> T timed(Durations durations, Supplier<T> work) {
        long from = time.nanos();
        var done = work.get();
        durations.add(time.nanos() - from);
        return done;
    }

    private void compactFurther() {
        var until = time.nanos() + COMPACTION_NANOS;
        while (inside.state().isCompacting() && time.nanos() - until < 0) {
            inside.publish();
        }
        if (!inside.state().isCompacting()) {
            inside.commit();
        }
        compactingFurther.set(false);
    }
}

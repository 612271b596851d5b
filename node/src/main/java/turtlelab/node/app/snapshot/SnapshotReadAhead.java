package turtlelab.node.app.snapshot;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.StateSnapshotSink;

/**
 * A pipeline that reads a file on its own thread while the caller's thread stores the data. Only a
 * few batches are queued between them, so memory stays bounded.
 */
final class SnapshotReadAhead implements StateSnapshotSink {
    private static final int BATCH_BYTES = 512 << 10;
    private static final int ENTRY_BYTES = 100;
    private static final int BATCHES = 2;

    private final BlockingQueue<Batch> ready = new ArrayBlockingQueue<>(BATCHES);
    private List<Step> steps = new ArrayList<>();
    private long bytes;
    private volatile boolean cancelled;

    /** A source that writes a file's whole content to a sink. */
    interface Source {
        void writeTo(StateSnapshotSink sink) throws IOException;
    }

    private interface Step {
        void writeTo(StateSnapshotSink sink) throws IOException;
    }

    private record Batch(List<Step> steps, boolean isLast) {}

    private SnapshotReadAhead() {}

    /**
     * Like {@code source.writeTo(sink)}, with the same failures. The reader has finished on return.
     *
     * @param afterBatch runs after each batch
     */
    static void run(Source source, StateSnapshotSink sink, Runnable afterBatch) throws IOException {
        var ahead = new SnapshotReadAhead();
        var _ = Thread.ofPlatform().daemon().name("read-ahead").start(() -> ahead.read(source));
        var batch = new Batch(List.of(), false);
        try {
            while (!batch.isLast()) {
                batch = Uninterruptibles.takeUninterruptibly(ahead.ready);
                for (var step : batch.steps()) {
                    step.writeTo(sink);
                }
                afterBatch.run();
            }
        } finally {
            ahead.cancelled = true;
            while (!batch.isLast()) {
                batch = Uninterruptibles.takeUninterruptibly(ahead.ready);
            }
        }
    }

    /** Always queues a final batch, even on failure, so the consumer never waits forever. */
    private void read(Source source) {
        try {
            source.writeTo(this);
        } catch (IOException | RuntimeException | Error failure) {
            steps.add(_ -> {
                throw failure;
            });
        } finally {
            Uninterruptibles.putUninterruptibly(ready, new Batch(steps, true));
        }
    }

    @Override
    public void header(SnapshotMetadata metadata) {
        steps.add(sink -> sink.header(metadata));
    }

    @Override
    public void table(String name) {
        steps.add(sink -> sink.table(name));
    }

    @Override
    public void entry(Bytes key, Bytes value) {
        steps.add(sink -> sink.entry(key, value));
        bytes += ENTRY_BYTES + key.length() + value.length();
        if (cancelled) {
            throw new CancellationException();
        }
        if (bytes >= BATCH_BYTES) {
            Uninterruptibles.putUninterruptibly(ready, new Batch(steps, false));
            steps = new ArrayList<>();
            bytes = 0;
        }
    }
}

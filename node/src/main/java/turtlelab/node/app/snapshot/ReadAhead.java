package turtlelab.node.app.snapshot;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.ImageSink;
import turtlelab.node.storage.Mark;

/**
 * A pipeline that reads a file on its own thread while the caller's thread stores the data. Only a few batches are queued between them, so memory stays bounded.
 */
final class ReadAhead implements ImageSink {
    private static final int BATCH_BYTES = 512 << 10;
    private static final int ENTRY_BYTES = 100;
    private static final int BATCHES = 2;

    private final BlockingQueue<Batch> ready = new ArrayBlockingQueue<>(BATCHES);
    private List<Step> steps = new ArrayList<>();
    private long bytes;
    private volatile boolean unwanted;

    /**
 * A source that writes a file's whole content to a sink.
 */
    interface Reading {
        void tell(ImageSink sink) throws IOException;
    }

    private interface Step {
        void tell(ImageSink sink) throws IOException;
    }

    private record Batch(List<Step> steps, boolean isLast) {}

    private ReadAhead() {}

    /**
 * Like {@code source.writeTo(sink)}, with the same failures. The reader has finished on return.
 * @param between runs after each batch
 */
    static void run(Reading reading, ImageSink sink, Runnable between) throws IOException {
        var ahead = new ReadAhead();
        var _ = Thread.ofPlatform().daemon().name("read-ahead").start(() -> ahead.read(reading));
        var batch = new Batch(List.of(), false);
        try {
            while (!batch.isLast()) {
                batch = Uninterruptibles.takeUninterruptibly(ahead.ready);
                for (var step : batch.steps()) {
                    step.tell(sink);
                }
                between.run();
            }
        } finally {
            ahead.unwanted = true;
            while (!batch.isLast()) {
                batch = Uninterruptibles.takeUninterruptibly(ahead.ready);
            }
        }
    }

    /**
 * Always queues a final batch, even on failure, so the consumer never waits forever.
 */
    private void read(Reading reading) {
        try {
            reading.tell(this);
        } catch (IOException | RuntimeException | Error failure) {
            steps.add(
                    _ -> {
                        throw failure;
                    });
        } finally {
            Uninterruptibles.putUninterruptibly(ready, new Batch(steps, true));
        }
    }

    @Override
    public void header(Mark mark) {
        steps.add(sink -> sink.header(mark));
    }

    @Override
    public void table(String name) {
        steps.add(sink -> sink.table(name));
    }

    @Override
    public void entry(Bytes key, Bytes value) {
        steps.add(sink -> sink.entry(key, value));
        bytes += ENTRY_BYTES + key.length() + value.length();
        if (unwanted) {
            throw new CancellationException();
        }
        if (bytes >= BATCH_BYTES) {
            Uninterruptibles.putUninterruptibly(ready, new Batch(steps, false));
            steps = new ArrayList<>();
            bytes = 0;
        }
    }
}

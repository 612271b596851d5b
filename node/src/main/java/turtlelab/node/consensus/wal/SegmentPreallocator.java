package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A preallocator that zero-fills the next segment on a background thread. Used by the log thread.
 */
final class SegmentPreallocator {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(SegmentPreallocator.class);

    private final Path path;
    private long size;
    private @Nullable CompletableFuture<Boolean> ready;

    SegmentPreallocator(Path path) {
        this.path = path;
    }

    void prepare(long wanted) {
        if (ready != null) {
            return;
        }
        var written = new CompletableFuture<Boolean>();
        Thread.ofPlatform().daemon().name("wal-prepare").start(() -> write(wanted, written));
        size = wanted;
        ready = written;
    }

    /**
     * Moves a preallocated file of this size to the target, and waits until it is written. Returns false if there is
     * none. A failed preallocation is no error, because the disk may have space again by now.
     */
    boolean moveTo(Path target, long wanted) throws IOException {
        if (size != wanted || !await()) {
            return false;
        }
        Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    void close() throws IOException {
        if (ready != null) {
            await();
            Files.deleteIfExists(path);
        }
    }

    private void write(long wanted, CompletableFuture<Boolean> written) {
        try {
            written.complete(tryWrite(wanted));
        } catch (IOException | RuntimeException e) {
            written.completeExceptionally(e);
        }
    }

    private boolean tryWrite(long wanted) throws IOException {
        try {
            FileLogDirectory.writeZeros(path, wanted);
            return true;
        } catch (IOException e) {
            LOG.warn("failed to preallocate a WAL segment; retrying when it is needed ({})", e.getMessage());
            Files.deleteIfExists(path); // The partial file has taken the disk's last free space.
            return false;
        }
    }

    /** Returns whether a file is ready. */
    private boolean await() throws IOException {
        var written = ready;
        ready = null;
        try {
            return written != null && written.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException("cannot prepare a segment", e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("preparing a segment took longer than " + TIMEOUT, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a segment was being prepared");
        }
    }
}

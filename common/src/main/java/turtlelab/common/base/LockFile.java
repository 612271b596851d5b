package turtlelab.common.base;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An exclusive lock that keeps out other processes and other threads. It is released at the latest
 * when its process exits. It is not reentrant.
 */
public final class LockFile implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** The system's lock belongs to the process: a second thread must not even open the file. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private LockFile(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Waits for the lock, for at most ten minutes. The file's directory must exist. */
    public static LockFile acquire(Path file) throws IOException {
        try {
            return tryAcquire(file, TIMEOUT, Clock.SYSTEM)
                    .orElseThrow(() ->
                            new IOException("another labctl has held %s for ten minutes: stop it".formatted(file)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + file);
        }
    }

    /** Waits for the lock; empty if it is still held after the timeout. */
    public static Optional<LockFile> tryAcquire(Path file, Duration timeout, Clock clock)
            throws IOException, InterruptedException {
        var real = file.resolveSibling(".").toRealPath().resolve(file.getFileName());
        var deadline = Deadline.in(timeout, clock);
        while (true) {
            var lock = tryOnce(real);
            if (lock.isPresent() || deadline.isOver()) {
                return lock;
            }
            clock.pause(POLL_INTERVAL);
        }
    }

    private static Optional<LockFile> tryOnce(Path file) throws IOException {
        if (!HELD.add(file)) {
            return Optional.empty();
        }
        LockFile lock;
        try {
            lock = new LockFile(file, FileChannel.open(file, CREATE, WRITE));
        } catch (IOException e) {
            HELD.remove(file);
            throw e;
        }
        boolean isLocked = false;
        try {
            isLocked = lock.channel.tryLock() != null;
            return isLocked ? Optional.of(lock) : Optional.empty();
        } finally {
            if (!isLocked) {
                lock.close();
            }
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            HELD.remove(file);
        }
    }
}

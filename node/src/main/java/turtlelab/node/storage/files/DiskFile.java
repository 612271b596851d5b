package turtlelab.node.storage.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import turtlelab.node.base.DiskErrors;

/**
 * A real file that a thread interrupt cannot close.
 *
 * <p>Java closes a FileChannel for all threads when one reader is interrupted, so this class uses
 * uninterruptible I/O. Each reader borrows a handle, because a handle has one position. All handles
 * are opened up front, since the name may later refer to another file, and closed together, since
 * on Linux closing any of them releases the process's lock on the file.
 */
final class DiskFile implements StateFile {
    private static final int HANDLES = 8;

    /** Checked before opening a file, since closing a second handle would release the lock. */
    private static final Set<Object> OPEN = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final Object identity;
    private final AsynchronousFileChannel lock;
    private final Semaphore permits = new Semaphore(HANDLES);
    private final Deque<RandomAccessFile> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean closed;

    private DiskFile(Path path, Object identity) throws IOException {
        this.path = path;
        this.identity = identity;
        this.lock = AsynchronousFileChannel.open(path, StandardOpenOption.WRITE);
    }

    static DiskFile open(Path path) throws IOException {
        var identity = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        if (!OPEN.add(identity)) {
            throw new StateFolder.FileInUseException(path.toString());
        }
        DiskFile file;
        try {
            file = new DiskFile(path, identity);
        } catch (IOException e) {
            OPEN.remove(identity);
            throw e;
        }
        try {
            file.start();
            return file;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private void start() throws IOException {
        if (!tryLock()) {
            throw new StateFolder.FileInUseException(path.toString());
        }
        for (int i = 0; i < HANDLES; i++) {
            idle.add(new RandomAccessFile(path.toFile(), "rw"));
        }
    }

    private boolean tryLock() throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    @Override
    public long size() throws IOException {
        return use(RandomAccessFile::length);
    }

    @Override
    public void read(long position, ByteBuffer into) throws IOException {
        use(handle -> {
            handle.seek(position);
            var start = into.arrayOffset() + into.position();
            handle.readFully(into.array(), start, into.remaining());
            return into.position(into.limit());
        });
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
        use(handle -> {
            handle.seek(position);
            var start = bytes.arrayOffset() + bytes.position();
            handle.write(bytes.array(), start, bytes.remaining());
            return bytes.position(bytes.limit());
        });
    }

    @Override
    public void truncate(long size) throws IOException {
        use(handle -> {
            handle.setLength(size);
            return handle;
        });
    }

    @Override
    public void sync() throws IOException {
        use(handle -> {
            lock.force(true);
            return handle;
        });
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        for (int i = 0; i < HANDLES; i++) {
            permits.acquireUninterruptibly();
        }
        try (lock) {
            for (var handle = idle.poll(); handle != null; handle = idle.poll()) {
                handle.close();
            }
        } finally {
            OPEN.remove(identity);
            permits.release(HANDLES);
        }
    }

    private interface Work<T> {
        T with(RandomAccessFile handle) throws IOException;
    }

    private <T> T use(Work<T> work) throws IOException {
        permits.acquireUninterruptibly();
        try {
            if (closed) {
                throw new IOException(path + " is closed");
            }
            var handle = idle.pop();
            try {
                return work.with(handle);
            } catch (IOException e) {
                throw DiskErrors.withFile(path, e);
            } finally {
                idle.push(handle);
            }
        } finally {
            permits.release();
        }
    }
}

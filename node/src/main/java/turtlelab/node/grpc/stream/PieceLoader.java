package turtlelab.node.grpc.stream;

import com.google.protobuf.ByteString;
import java.nio.channels.ClosedChannelException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The reader of streams' {@link StoredField}s. A piece's size is unknown until it is read, so the streams read one
 * at a time, in the order of their arrival, and the pieces that they hold have a budget. Thread-safe; blocks.
 */
public final class PieceLoader {
    private final ReentrantLock reading = new ReentrantLock(true);
    private final int capacity;
    private final Semaphore memory;

    /** Streams that send the same field share one place in the queue, so that a crowd does not starve the others. */
    private final Map<StoredField, ReentrantLock> places = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * A piece in a transport's encoding.
     *
     * @param fieldBytes the size of its elements in protobuf's encoding
     */
    record EncodedPiece(ByteString bytes, int fieldBytes) {}

    public PieceLoader(long capacity) {
        this.capacity = Math.clamp(capacity, 1, Integer.MAX_VALUE);
        this.memory = new Semaphore(this.capacity);
    }

    /** Runs a read of unknown size when no other stream is reading. */
    public <T> T readInTurn(Supplier<T> reader, ClientWaiter client) throws ClosedChannelException {
        reading.lock();
        try {
            client.checkOpen();
            return reader.get();
        } finally {
            reading.unlock();
        }
    }

    /** Reads and encodes a piece, which the caller must {@link #release} within a fraction of a second. */
    EncodedPiece load(StoredField field, Supplier<EncodedPiece> reader, ClientWaiter client)
            throws ClosedChannelException {
        var place = places.computeIfAbsent(field, _ -> new ReentrantLock(true));
        place.lock();
        try {
            return readInTurn(() -> reserve(reader.get()), client);
        } finally {
            place.unlock();
        }
    }

    private EncodedPiece reserve(EncodedPiece piece) {
        memory.acquireUninterruptibly(Math.min(piece.bytes.size(), capacity));
        return piece;
    }

    void release(EncodedPiece piece) {
        memory.release(Math.min(piece.bytes.size(), capacity));
    }
}

package turtlelab.node.grpc.stream;

import com.google.protobuf.ByteString;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The reader of all streams' {@link StoredField}s. A piece's size is unknown until it is read, so the streams read one
 * at a time, in the order of their arrival, and the pieces that they hold have a budget. Thread-safe; blocks.
 */
public final class PieceLoader {
    private final ReentrantLock reading = new ReentrantLock(true);
    private final int capacity;
    private final Semaphore memory;
    private final Map<Measurement, CompletableFuture<Optional<Extent>>> measuring = new ConcurrentHashMap<>();

    /**
     * The size of consecutive pieces.
     *
     * @param bytes their size in protobuf's encoding; 0 if a compaction has removed any of them
     * @param next the position after them
     */
    public record Extent(long first, long bytes, long next) {}

    /** A piece in a transport's encoding. */
    record EncodedPiece(ByteString bytes, Extent extent) {}

    private record Measurement(StoredField field, long first) {}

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

    public Extent measurePiece(StoredField field, long position, ClientWaiter client) throws ClosedChannelException {
        return readInTurn(() -> extentOf(field, position, field.read(position)), client);
    }

    /** Measures all pieces from a position on. Streams that need the same field at the same time read it once. */
    public Extent measureRest(StoredField field, long first, ClientWaiter client) throws ClosedChannelException {
        var key = new Measurement(field, first);
        var own = new CompletableFuture<Optional<Extent>>();
        for (var other = measuring.putIfAbsent(key, own); other != null; other = measuring.putIfAbsent(key, own)) {
            var shared = other.join(); // It is empty if the other stream's client has disconnected.
            if (shared.isPresent()) {
                return shared.get();
            }
            client.checkOpen();
        }
        Optional<Extent> result = Optional.empty();
        try {
            result = Optional.of(new Extent(first, sumPieces(field, first, client), StoredField.END));
            return result.get();
        } finally {
            measuring.remove(key);
            own.complete(result);
        }
    }

    private long sumPieces(StoredField field, long first, ClientWaiter client) throws ClosedChannelException {
        long bytes = 0;
        for (long position = first; position != StoredField.END; ) {
            var piece = measurePiece(field, position, client);
            if (piece.bytes == 0) {
                return 0;
            }
            bytes += piece.bytes;
            position = piece.next;
        }
        return bytes;
    }

    /** Reads and encodes a piece, which the caller must {@link #release} within a fraction of a second. */
    EncodedPiece load(Supplier<EncodedPiece> reader, ClientWaiter client) throws ClosedChannelException {
        return readInTurn(() -> reserve(reader.get()), client);
    }

    private EncodedPiece reserve(EncodedPiece piece) {
        memory.acquireUninterruptibly(Math.min(piece.bytes.size(), capacity));
        return piece;
    }

    void release(EncodedPiece piece) {
        memory.release(Math.min(piece.bytes.size(), capacity));
    }

    static Extent extentOf(StoredField field, long position, StoredField.Piece piece) {
        return new Extent(position, ProtobufFormat.sizeOf(field.descriptor(), piece.elements()), piece.next());
    }
}

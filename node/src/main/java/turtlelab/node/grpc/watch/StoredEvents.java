package turtlelab.node.grpc.watch;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.lang.ref.WeakReference;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import turtlelab.api.WatchResponse;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.concurrent.TimeSlice;
import turtlelab.node.grpc.stream.ClientWaiter;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.ProtobufFormat;
import turtlelab.node.grpc.stream.StoredField;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.KvView.Event;
import turtlelab.node.state.mvcc.PinnedVersions;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.watch.EventSpan;

/**
 * The pinned events of a watch response, which all streams that send them share. They are read once to measure their
 * pieces. That pass also notes the positions of their previous values, which a compaction removes from the key index.
 * Thread-safe.
 */
final class StoredEvents implements StoredField {
    private static final long NO_PREVIOUS = -1;

    /** The positions of a small response are a part of its stream's own memory. */
    private static final int FREE_BYTES = 1024;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final EventSpan span;
    private final PinnedVersions versions;
    private final HeapAccount memory;
    private final long positionBytes;
    private final ReentrantLock measuring = new ReentrantLock();
    private final List<Piece> pieces = new ArrayList<>();
    private long unmeasured;
    private volatile boolean hasMemory;

    /** Many streams usually need the same piece, whose page may be too large for the cache. */
    private volatile WeakReference<LoadedPiece> lastRead = new WeakReference<>(null);

    private record LoadedPiece(int number, List<? extends Message> events) {}

    @SuppressWarnings("ArrayRecordComponent") // A response may have a million positions.
    private record Piece(long first, long last, int bytes, long[] previous) {}

    /** Takes over the pin. */
    StoredEvents(EventSpan span, int count, PinnedVersions versions, HeapAccount memory) {
        this.span = span;
        this.versions = versions;
        this.memory = memory;
        this.positionBytes = span.options().previous() ? (long) Long.BYTES * count : 0;
        this.unmeasured = span.first();
    }

    /** Returns the size of each piece. If a stream's client disconnects meanwhile, the next stream continues. */
    IntStream measure(KvView kv, PieceLoader loader, ClientWaiter client) throws ClosedChannelException {
        measuring.lock();
        try {
            while (!client.await(this::tryAcquireMemory, RETRY_DELAY)) {
                client.checkOpen();
            }
            var slice = new TimeSlice();
            while (unmeasured <= span.last()) {
                pieces.add(loader.readInTurn(() -> measureNextPiece(kv), client));
                slice.pauseIfExpired();
            }
            return pieces.stream().mapToInt(Piece::bytes);
        } finally {
            measuring.unlock();
        }
    }

    private boolean tryAcquireMemory() {
        if (hasMemory || positionBytes <= FREE_BYTES) {
            return true;
        }
        if (memory.used() == 0) {
            memory.add(positionBytes); // One response always fits.
        } else if (!memory.tryAcquire(positionBytes)) {
            return false;
        }
        hasMemory = true;
        return true;
    }

    private Piece measureNextPiece(KvView kv) {
        long first = unmeasured;
        var previous = LongStream.builder();
        var events = span.read(versions, first, event -> {
            long position = event.isCreation()
                    ? NO_PREVIOUS
                    : kv.positionAt(event.kv().key(), event.kv().modRevision() - 1)
                            .orElse(NO_PREVIOUS);
            previous.add(position);
            return withPrevious(event, position);
        });
        unmeasured = PackedRevision.after(events.getLast().position());
        return new Piece(
                first,
                events.getLast().position(),
                ProtobufFormat.sizeOf(descriptor(), toMessages(events)),
                previous.build().toArray());
    }

    @Override
    public FieldDescriptor descriptor() {
        return WatchResponse.getDescriptor().findFieldByNumber(WatchResponse.EVENTS_FIELD_NUMBER);
    }

    @Override
    public List<? extends Message> read(int number) {
        var loaded = lastRead.get();
        if (loaded == null || loaded.number != number) {
            loaded = new LoadedPiece(number, load(pieces.get(number)));
            lastRead = new WeakReference<>(loaded);
        }
        return loaded.events;
    }

    private List<? extends Message> load(Piece piece) {
        var previous = Arrays.stream(piece.previous).iterator();
        var part = new EventSpan(span.range(), span.options(), piece.first, piece.last);
        return toMessages(part.read(versions, piece.first, event -> withPrevious(event, previous.nextLong())));
    }

    @Override
    public boolean holdsResources() {
        return (hasMemory && memory.used() > memory.available()) || versions.holdsSpace();
    }

    void close() {
        versions.close();
        if (hasMemory) {
            memory.release(positionBytes);
        }
    }

    private Event withPrevious(Event event, long position) {
        return position == NO_PREVIOUS ? event : new Event(event.position(), event.kv(), versions.load(position));
    }

    private static List<? extends Message> toMessages(List<Event> events) {
        return events.stream().map(WatchWriter::event).toList();
    }
}

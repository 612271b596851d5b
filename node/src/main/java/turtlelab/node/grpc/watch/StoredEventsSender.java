package turtlelab.node.grpc.watch;

import java.nio.channels.ClosedChannelException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import turtlelab.api.WatchResponse;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.grpc.stream.ClientWaiter;
import turtlelab.node.grpc.stream.PartSink;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.StoredResponseSender;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.watch.EventSpan;

/** The sender of all watch responses whose events stay in the store. Thread-safe; blocks. */
final class StoredEventsSender {
    /** The stack of a thread that waits for its client, as measured. */
    private static final int THREAD_BYTES = 5 * 1024;

    private final KvView kv;
    private final PieceLoader loader;
    private final HeapAccount memory = HeapTotal.OF_PROCESS.openAccount(HeapShares.PREVIOUS_POSITIONS);
    private final Map<EventSpan, SharedEvents> inFlight = new HashMap<>();

    private record SharedEvents(StoredEvents events, AtomicInteger streams) {}

    StoredEventsSender(KvView kv, PieceLoader loader) {
        this.kv = kv;
        this.loader = loader;
    }

    /**
     * Sends a span of this many events as one response, or as one fragment for each piece.
     *
     * @return false if they are compacted already; nothing was sent then
     */
    boolean send(EventSpan span, int count, WatchResponse.Builder envelope, PartSink sink, ClientWaiter client)
            throws ClosedChannelException {
        var events = acquire(span, count);
        if (events == null) {
            return false;
        }
        HeapTotal.OF_PROCESS.draw(THREAD_BYTES);
        try {
            var sizes = events.measure(kv, loader, client);
            var sender = new StoredResponseSender(sink, client, loader, events);
            if (span.options().fragment()) {
                for (var pieces = sizes.iterator(); pieces.hasNext(); ) {
                    int bytes = pieces.nextInt();
                    sender.send(envelope.setFragment(pieces.hasNext()).build(), bytes);
                }
            } else {
                sender.send(envelope.build(), sizes.asLongStream().sum());
            }
            return true;
        } finally {
            HeapTotal.OF_PROCESS.draw(-THREAD_BYTES);
            release(span);
        }
    }

    private synchronized @Nullable StoredEvents acquire(EventSpan span, int count) {
        var shared = inFlight.get(span);
        if (shared == null) {
            var versions = kv.pin(); // This comes first, so that a compaction after the check does no harm.
            if (PackedRevision.mainOf(span.first()) < kv.compactedRevision()) {
                versions.close();
                return null;
            }
            shared = new SharedEvents(new StoredEvents(span, count, versions, memory), new AtomicInteger());
            inFlight.put(span, shared);
        }
        shared.streams.incrementAndGet();
        return shared.events;
    }

    private synchronized void release(EventSpan span) {
        var shared = Objects.requireNonNull(inFlight.get(span));
        if (shared.streams.decrementAndGet() == 0) {
            inFlight.remove(span);
            shared.events.close();
        }
    }
}

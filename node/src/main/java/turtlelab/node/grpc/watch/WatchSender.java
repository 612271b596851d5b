package turtlelab.node.grpc.watch;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.nio.channels.ClosedChannelException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.api.WatchResponse;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ClientWaiter;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.StoredField;
import turtlelab.node.grpc.stream.StoredResponseSender;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.storage.StorageRetiredException;
import turtlelab.node.watch.EventSpan;
import turtlelab.node.watch.WatchClient;
import turtlelab.node.watch.WatchHub;
import turtlelab.node.watch.WatchStream;
import turtlelab.node.watch.WatchStreamResponse;

/**
 * The sender of one stream's watch responses. Events go out from memory while the send budget has room for them.
 * Otherwise a virtual thread, {@code watch-stream}, sends them from the store, and later responses wait for it.
 */
final class WatchSender implements WatchClient {
    private static final Logger LOG = LoggerFactory.getLogger(WatchSender.class);

    private final ResponseSink<WatchReply> sink;
    private final WatchWriter writer;
    private final KvView kv;
    private final PieceLoader loader;
    private final ClientWaiter client = new ClientWaiter();
    private final WatchStream stream;
    private volatile boolean isSendingFromStore;

    WatchSender(ResponseSink<WatchReply> sink, WatchWriter writer, KvView kv, PieceLoader loader, WatchHub hub) {
        this.sink = sink;
        this.writer = writer;
        this.kv = kv;
        this.loader = loader;
        this.stream = hub.open(this);
    }

    WatchStream stream() {
        return stream;
    }

    /** Passes on that the send buffer has space again. */
    void resume() {
        if (isSendingFromStore) {
            client.wake();
        } else {
            stream.ready();
        }
    }

    void close() {
        client.close();
        stream.closed();
    }

    @Override
    public boolean isReady() {
        return !isSendingFromStore && sink.isReady();
    }

    @Override
    public void send(WatchStreamResponse response) {
        if (response instanceof WatchStreamResponse.Events(var id, var batch, var _)
                && !(batch.isLoaded() && sink.buffer().hasRoomFor(batch.estimatedSize()))) {
            var envelope = writer.at(batch.revision()).setWatchId(id);
            var events = new StoredEvents(kv, batch.span());
            isSendingFromStore = true;
            Thread.ofVirtual().name("watch-stream").start(() -> sendFromStore(envelope, events));
        } else {
            writer.write(response).forEach(sink::send);
        }
    }

    private void sendFromStore(WatchResponse.Builder envelope, StoredEvents events) {
        try {
            for (long position = events.span.first(); position != StoredField.END; ) {
                var extent = events.span.options().fragment()
                        ? loader.measurePiece(events, position, client)
                        : loader.measureRest(events, position, client);
                position = extent.next();
                envelope.setFragment(position != StoredField.END);
                new StoredResponseSender(sink, client, loader, events).send(envelope.build(), extent);
            }
            isSendingFromStore = false;
            stream.ready();
        } catch (ClosedChannelException | StorageRetiredException _) {
            sink.fail(EtcdError.STOPPED); // This has no effect unless the member is shutting down.
        } catch (RuntimeException bug) {
            LOG.error("a watch stream failed with an internal error", bug);
            sink.fail(EtcdError.INTERNAL);
        }
    }

    @Override
    public void requestMore(int requests) {
        sink.requestMore(requests);
    }

    private record StoredEvents(KvView kv, EventSpan span) implements StoredField {
        @Override
        public FieldDescriptor descriptor() {
            return WatchResponse.getDescriptor().findFieldByNumber(WatchResponse.EVENTS_FIELD_NUMBER);
        }

        @Override
        public Piece read(long position) {
            var events = span.read(kv, position);
            long last = events.isEmpty() ? span.last() : events.getLast().position();
            return new Piece(
                    events.stream().map(WatchWriter::event).toList(),
                    last == span.last() ? END : PackedRevision.after(last));
        }
    }
}

package turtlelab.node.grpc.watch;

import java.nio.channels.ClosedChannelException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.api.WatchResponse;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ClientWaiter;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.storage.StorageRetiredException;
import turtlelab.node.watch.EventBatch;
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

    /** Smaller responses take less memory in the send buffer than a thread that would send them from the store. */
    private static final int MIN_STORED_BYTES = 6 * 1024;

    private final ResponseSink<WatchReply> sink;
    private final WatchWriter writer;
    private final StoredEventsSender stored;
    private final ClientWaiter client = new ClientWaiter();
    private final WatchStream stream;
    private volatile boolean isSendingFromStore;

    WatchSender(ResponseSink<WatchReply> sink, WatchWriter writer, StoredEventsSender stored, WatchHub hub) {
        this.sink = sink;
        this.writer = writer;
        this.stored = stored;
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
        if (response instanceof WatchStreamResponse.Events(var id, var batch, var _) && !canSendFromMemory(batch)) {
            var envelope = writer.at(batch.revision()).setWatchId(id);
            var span = batch.span(); // The thread must not hold the batch, whose events may be in memory.
            int count = batch.count();
            isSendingFromStore = true;
            Thread.ofVirtual().name("watch-stream").start(() -> sendFromStore(envelope, span, count));
        } else {
            writer.write(response).forEach(sink::send);
        }
    }

    private boolean canSendFromMemory(EventBatch batch) {
        return batch.isLoaded()
                && (batch.estimatedSize() < MIN_STORED_BYTES || sink.buffer().hasRoomFor(batch.estimatedSize()));
    }

    private void sendFromStore(WatchResponse.Builder envelope, EventSpan span, int count) {
        try {
            if (!stored.send(span, count, envelope, sink, client)) {
                stream.reportCompacted(envelope.getWatchId());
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
}

package turtlelab.node.http.gateway;

import com.google.protobuf.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.stream.StreamListener;

/**
 * A reader of a stream's remaining requests, on demand, on its own virtual thread. As in etcd, a
 * truncated or malformed body counts as the end of the body.
 */
final class StreamRequestReader<Q extends Message> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamRequestReader.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final RequestStream<Q> requests;
    private final StreamListener<Q> call;
    private final ResponseQueue<?> queue;
    private @Nullable Thread thread;
    private volatile boolean done;
    private volatile boolean closed;
    private boolean waiting;

    StreamRequestReader(RequestStream<Q> requests, StreamListener<Q> call, ResponseQueue<?> queue) {
        this.requests = requests;
        this.call = call;
        this.queue = queue;
    }

    /** Continues after the first request, or half-closes the call if there was none. */
    void start(boolean hadFirst) {
        thread = Thread.ofVirtual().name("stream-body").start(() -> {
            if (hadFirst) {
                readAll();
            }
            done = true;
            if (!closed) {
                call.halfClosed();
            }
        });
    }

    /** Whether the thread has stopped reading from the connection. */
    boolean isDone() {
        return done;
    }

    private void readAll() {
        try {
            boolean hasMore = true;
            while (hasMore) {
                hasMore = forwardNext();
            }
        } catch (InterruptedException _) {
            LOG.debug("the streaming call has ended");
        } catch (IOException | BadJsonException e) {
            LOG.debug("cannot read further requests of a stream", e);
        }
    }

    private boolean forwardNext() throws IOException, BadJsonException, InterruptedException {
        var next = await();
        if (closed || next.isEmpty()) {
            return false;
        }
        call.request(next.get());
        return true;
    }

    /** The thread may be interrupted only here, because handling a request may read the store. */
    private Optional<Q> await() throws IOException, BadJsonException, InterruptedException {
        begin();
        try {
            queue.awaitDemand();
            return requests.next();
        } finally {
            end();
        }
    }

    private synchronized void begin() throws InterruptedException {
        if (closed) {
            throw new InterruptedException("the streaming call has ended");
        }
        waiting = true;
    }

    private synchronized void end() {
        waiting = false;
        var _ = Thread.interrupted();
    }

    private synchronized void endWait(Thread reader) {
        closed = true;
        if (waiting) {
            reader.interrupt();
        }
    }

    @Override
    public void close() throws InterruptedException {
        var reader = thread;
        if (reader != null) {
            endWait(reader);
            reader.join(CLOSE_TIMEOUT);
        }
    }
}

package turtlelab.node.grpc.stream;

import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import turtlelab.node.base.concurrent.TimeSlice;
import turtlelab.node.grpc.EtcdError;

/** A call with one request, whose responses a virtual thread sends at the client's pace. */
public abstract class PacedStream<Q, A> implements StreamListener<Q> {
    /** How long a client may read nothing, since its stream pins disk space. */
    public static final Duration TIMEOUT = Duration.ofMinutes(1);

    protected final ResponseSink<A> sink;
    private final String threadName;
    private final Q emptyRequest;
    private final ClientWaiter waiter = new ClientWaiter();
    private final TimeSlice slice = new TimeSlice();
    private boolean started;

    protected PacedStream(ResponseSink<A> sink, String threadName, Q emptyRequest) {
        this.sink = sink;
        this.threadName = threadName;
        this.emptyRequest = emptyRequest;
    }

    /** Sends all responses and ends the call; may block. */
    protected abstract void serve(Q request);

    /** Ends any wait of {@link #serve} other than that for the client, because the call has ended. */
    protected void cancel() {}

    @Override
    public final void request(Q request) {
        started = true;
        var _ = Thread.ofVirtual().name(threadName).start(() -> serve(request));
    }

    /** The gateway treats a missing body as an empty request. */
    @Override
    public final void halfClosed() {
        if (!started) {
            request(emptyRequest);
        }
    }

    @Override
    public final void ready() {
        waiter.wake();
    }

    @Override
    public final void closed() {
        waiter.close();
        cancel();
    }

    /** Waits until the client is ready; throws if the call has ended or timed out. */
    protected final void awaitReady() throws ClosedChannelException {
        slice.pauseIfExpired();
        if (!waiter.await(sink::isReady, TIMEOUT)) {
            sink.fail(EtcdError.TIMED_OUT);
            throw new ClosedChannelException();
        }
    }

    protected final void send(A response) throws ClosedChannelException {
        awaitReady();
        sink.send(response);
    }
}

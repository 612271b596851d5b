package turtlelab.node.grpc.admission;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.listener.admission.RequestBudget;

/**
 * An HTTP/2 flow controller that enforces the request budget on one connection. A stream starts
 * with a window for a small request; a larger message gets its window only once memory is reserved
 * for all of it. So all buffered data is accounted for, and other streams are not blocked. Event
 * loop only.
 */
public final class AdmissionFlowController extends ForwardingFlowController {
    private static final Logger LOG = LoggerFactory.getLogger(AdmissionFlowController.class);

    /** The connection window. Streams are limited individually, so it just must not run out. */
    private static final int CONNECTION_WINDOW = 1 << 20;

    private static final int PREFIX = 5;

    private final ChannelHandlerContext context;
    private final Http2Connection connection;
    private final Http2Connection.PropertyKey stateKey;
    private final AdmissionConfig admission;
    private final Http2ConnectionHandler http2;

    private AdmissionFlowController(Http2ConnectionHandler http2, Channel channel, AdmissionConfig admission) {
        super(http2.connection().local().flowController());
        this.context = channel.pipeline().context(http2);
        this.connection = http2.connection();
        this.stateKey = connection.newKey();
        this.admission = admission;
        this.http2 = http2;
    }

    /** Installs the controller on a connection. Call before the first read. */
    public static void install(Channel channel, AdmissionConfig admission) {
        var http2 = channel.pipeline().get(Http2ConnectionHandler.class);
        Http2Call.install(http2, channel);
        var controller = new AdmissionFlowController(http2, channel, admission);
        RapidResetLimit.install(http2, controller.context);
        var connection = http2.connection();
        connection.local().flowController(controller);
        connection.addListener(controller.closeListener());
        try {
            var all = connection.connectionStream();
            controller.delegate.incrementWindowSize(all, CONNECTION_WINDOW - controller.windowSize(all));
        } catch (Http2Exception e) {
            throw new IllegalStateException("cannot enlarge the window of a new connection", e);
        }
    }

    @Override
    public void receiveFlowControlledFrame(Http2Stream stream, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        delegate.receiveFlowControlledFrame(stream, data, padding, endOfStream);
        if (stream == null || stream.state() == Http2Stream.State.CLOSED) {
            return;
        }
        StreamAdmission state = stream.getProperty(stateKey);
        if (state == null) {
            state = new StreamAdmission();
            stream.setProperty(stateKey, state);
        }
        state.idleSeconds = 0;
        long announced = state.messages.read(data);
        if (announced != MessageLengths.NONE && !state.closed) {
            admit(stream, state, announced);
        }
        if (state.deadline != null && state.messages.isComplete()) {
            state.cancelDeadline();
        }
    }

    /**
     * The client has acknowledged the small initial window. An earlier stream may now have none
     * left, and Netty updates a window only when more data is read.
     */
    @Override
    public void initialWindowSize(int bytes) throws Http2Exception {
        delegate.initialWindowSize(bytes);
        connection.forEachActiveStream(stream -> {
            StreamAdmission state = stream.getProperty(stateKey);
            if (state != null && !state.isWaiting()) {
                widen(stream, state);
            }
            return true;
        });
    }

    /** Grows the window to the reservation. Even a zero increment sends a due WINDOW_UPDATE. */
    private void widen(Http2Stream stream, StreamAdmission state) throws Http2Exception {
        long more = state.reserved + PREFIX - delegate.initialWindowSize(stream);
        delegate.incrementWindowSize(stream, Math.toIntExact(Math.max(0, more)));
    }

    private void admit(Http2Stream stream, StreamAdmission state, long announced) throws Http2Exception {
        release(state);
        consumeDeferred(stream, state);
        long length = announced == MessageLengths.UNKNOWN ? admission.maxMessageBytes() : announced;
        if (length > admission.maxMessageBytes()) {
            return;
        }
        if (!RequestBudget.isSmall(length)) {
            await(stream, state, length);
        } else if (admission.budget().tryAcquire(length)) {
            state.reserved = length;
            superviseArrival(stream, state);
        } else {
            reject(stream, state);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Futures are compared by identity.
    private void await(Http2Stream stream, StreamAdmission state, long length) throws Http2Exception {
        var pending = admission.budget().acquire(length);
        if (pending.isDone()) {
            finishAdmission(stream, state, pending.join() ? length : 0);
            return;
        }
        state.pending = pending;
        var _ = pending.thenAcceptAsync(
                granted -> {
                    if (state.pending == pending) {
                        state.pending = null;
                        afterWait(stream, state, granted ? length : 0);
                    } else if (granted) {
                        admission.budget().release(length);
                    }
                },
                context.executor());
    }

    private void afterWait(Http2Stream stream, StreamAdmission state, long admitted) {
        try {
            finishAdmission(stream, state, admitted);
        } catch (Http2Exception e) {
            LOG.debug("connection failed while a request waited for memory", e);
        }
    }

    /**
     * Rejects a message that was not admitted, unless it is complete and so may have been executed.
     */
    private void finishAdmission(Http2Stream stream, StreamAdmission state, long admitted) throws Http2Exception {
        if (admitted > 0) {
            state.reserved = admitted;
            open(stream, state);
        } else if (state.messages.isComplete()) {
            consumeDeferred(stream, state);
        } else {
            reject(stream, state);
        }
    }

    /** Opens the window for the whole message. */
    private void open(Http2Stream stream, StreamAdmission state) throws Http2Exception {
        widen(stream, state);
        consumeDeferred(stream, state);
        context.flush();
        superviseArrival(stream, state);
    }

    private void superviseArrival(Http2Stream stream, StreamAdmission state) {
        if (!state.messages.isComplete()) {
            state.idleSeconds = 0;
            state.admittedSeconds = 0;
            state.deadline = context.executor()
                    .scheduleWithFixedDelay(() -> rejectIfLate(stream, state), 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Runs once a second. It counts its runs, so that a pause of this process is not blamed on the client. */
    private void rejectIfLate(Http2Stream stream, StreamAdmission state) {
        if (windowSize(stream) <= 0 && RequestBudget.isSmall(state.reserved)) {
            return; // The call has not asked for this request yet, so the client cannot send it.
        }
        boolean isStalled = ++state.idleSeconds >= RequestBudget.STALL_TIMEOUT.toSeconds();
        boolean holdsUpOthers =
                !RequestBudget.isSmall(state.reserved) && admission.budget().hasWaiters();
        if (++state.admittedSeconds >= RequestBudget.RECEIVE_TIMEOUT.toSeconds() || (isStalled && holdsUpOthers)) {
            reject(stream, state);
        }
    }

    private void consumeDeferred(Http2Stream stream, StreamAdmission state) throws Http2Exception {
        int owed = state.deferredBytes;
        state.deferredBytes = 0;
        delegate.consumeBytes(stream, owed);
    }

    private void reject(Http2Stream stream, StreamAdmission state) {
        end(state);
        new Http2Call(http2, context, stream.id()).end(EtcdError.TOO_MANY_REQUESTS.status());
    }

    /** Releases the memory of a stream's newest request if all of it has arrived, since the call has handled it. */
    void releaseHandled(Http2Stream stream) {
        StreamAdmission state = stream.getProperty(stateKey);
        if (state != null && !state.isWaiting() && state.messages.isComplete() && unconsumedBytes(stream) == 0) {
            release(state);
        }
    }

    /** Releases the previous message's reservation, or cancels its wait. */
    private void release(StreamAdmission state) {
        state.cancelDeadline();
        var pending = state.pending;
        if (pending != null) {
            state.pending = null;
            admission.budget().cancel(pending);
        }
        if (state.reserved > 0) {
            admission.budget().release(state.reserved);
            state.reserved = 0;
        }
    }

    private void end(StreamAdmission state) {
        state.closed = true;
        release(state);
    }

    /** Returns a listener that releases a stream's memory when it closes. */
    private Http2Connection.Listener closeListener() {
        return new Http2ConnectionAdapter() {
            // A call that has its status needs no more of its request, even if the client never closes its side.
            @Override
            public void onStreamHalfClosed(Http2Stream stream) {
                StreamAdmission state = stream.getProperty(stateKey);
                if (state != null && !stream.state().localSideOpen() && !state.messages.isComplete()) {
                    reject(stream, state);
                }
            }

            @Override
            public void onStreamClosed(Http2Stream stream) {
                StreamAdmission state = stream.getProperty(stateKey);
                if (state != null) {
                    end(state);
                }
            }
        };
    }

    @Override
    public boolean consumeBytes(Http2Stream stream, int count) throws Http2Exception {
        StreamAdmission state = stream == null ? null : stream.getProperty(stateKey);
        if (state != null && state.isWaiting()) {
            state.deferredBytes += count;
            return false;
        }
        return delegate.consumeBytes(stream, count);
    }
}

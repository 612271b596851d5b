package turtlelab.node.grpc.arrival;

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
import turtlelab.node.front.room.RequestRoom;
import turtlelab.node.grpc.EtcdError;

/**
 * An HTTP/2 flow controller that enforces the request budget on one connection. A stream starts with a window for a small request; a larger message gets its window only once memory is reserved for all of it. So all buffered data is accounted for, and other streams are not blocked. Event loop only.
 */
public final class CountedFlow extends PassedFlow {
    private static final Logger LOG = LoggerFactory.getLogger(CountedFlow.class);

    /**
 * The connection window. Streams are limited individually, so it just must not run out.
 */
    private static final int CONNECTION_WINDOW = 1 << 20;

    /**
 * An admitted client must send the rest in time, since others wait for its memory.
 */
    private static final int SECONDS_TO_ARRIVE = 60;

    private static final int PREFIX = 5;

    private final ChannelHandlerContext context;
    private final Http2Connection connection;
    private final Http2Connection.PropertyKey arrivals;
    private final Admission admission;
    private final Farewell farewell;

    private CountedFlow(Http2ConnectionHandler http2, Channel channel, Admission admission) {
        super(http2.connection().local().flowController());
        this.context = channel.pipeline().context(http2);
        this.connection = http2.connection();
        this.arrivals = connection.newKey();
        this.admission = admission;
        this.farewell = new Farewell(http2, context);
    }

    /**
 * Installs the controller on a connection. Call before the first read.
 */
    public static void lead(Channel channel, Admission admission) {
        var http2 = channel.pipeline().get(Http2ConnectionHandler.class);
        var counted = new CountedFlow(http2, channel, admission);
        var connection = http2.connection();
        connection.local().flowController(counted);
        connection.addListener(counted.ends());
        try {
            var all = connection.connectionStream();
            counted.flow.incrementWindowSize(all, CONNECTION_WINDOW - counted.windowSize(all));
        } catch (Http2Exception e) {
            throw new IllegalStateException("cannot enlarge the window of a new connection", e);
        }
    }

    @Override
    public void receiveFlowControlledFrame(
            Http2Stream stream, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        flow.receiveFlowControlledFrame(stream, data, padding, endOfStream);
        if (stream == null || stream.state() == Http2Stream.State.CLOSED) {
            return;
        }
        Arrival arrival = stream.getProperty(arrivals);
        if (arrival == null) {
            arrival = new Arrival();
            stream.setProperty(arrivals, arrival);
        }
        long announced = arrival.messages.read(data);
        if (announced != MessageLengths.NONE && !arrival.over) {
            count(stream, arrival, announced);
        }
        if (arrival.deadline != null && arrival.messages.isWhole()) {
            arrival.endDeadline();
        }
    }

    /**
 * The client has acknowledged the small initial window. An earlier stream may now have none left, and Netty updates a window only when more data is read.
 */
    @Override
    public void initialWindowSize(int bytes) throws Http2Exception {
        flow.initialWindowSize(bytes);
        connection.forEachActiveStream(
                stream -> {
                    Arrival arrival = stream.getProperty(arrivals);
                    if (arrival != null && !arrival.waits()) {
                        widen(stream, arrival);
                    }
                    return true;
                });
    }

    /**
 * Grows the window to the reservation. Even a zero increment sends a due WINDOW_UPDATE.
 */
    private void widen(Http2Stream stream, Arrival arrival) throws Http2Exception {
        long more = arrival.charged + PREFIX - flow.initialWindowSize(stream);
        flow.incrementWindowSize(stream, Math.toIntExact(Math.max(0, more)));
    }

    private void count(Http2Stream stream, Arrival arrival, long announced) throws Http2Exception {
        leave(arrival);
        payBack(stream, arrival);
        long length = announced == MessageLengths.UNKNOWN ? admission.longest() : announced;
        if (length > admission.longest()) {
            return;
        }
        if (!RequestRoom.isSmall(length)) {
            await(stream, arrival, length);
        } else if (admission.room().take(length)) {
            arrival.charged = length;
        } else {
            refuse(stream, arrival);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Futures are compared by identity.
    private void await(Http2Stream stream, Arrival arrival, long length) throws Http2Exception {
        var turn = admission.room().await(length);
        if (turn.isDone()) {
            decided(stream, arrival, turn.join() ? length : 0);
            return;
        }
        arrival.turn = turn;
        var _ =
                turn.thenAcceptAsync(
                        has -> {
                            if (arrival.turn == turn) {
                                arrival.turn = null;
                                hasWaited(stream, arrival, has ? length : 0);
                            } else if (has) {
                                admission.room().giveBack(length);
                            }
                        },
                        context.executor());
    }

    private void hasWaited(Http2Stream stream, Arrival arrival, long admitted) {
        try {
            decided(stream, arrival, admitted);
        } catch (Http2Exception e) {
            LOG.debug("connection failed while a request waited for memory", e);
        }
    }

    /**
 * Rejects a message that was not admitted, unless it is complete and so may have been executed.
 */
    private void decided(Http2Stream stream, Arrival arrival, long admitted) throws Http2Exception {
        if (admitted > 0) {
            arrival.charged = admitted;
            open(stream, arrival);
        } else if (arrival.messages.isWhole()) {
            payBack(stream, arrival);
        } else {
            refuse(stream, arrival);
        }
    }

    /**
 * Opens the window for the whole message.
 */
    private void open(Http2Stream stream, Arrival arrival) throws Http2Exception {
        widen(stream, arrival);
        payBack(stream, arrival);
        context.flush();
        if (!arrival.messages.isWhole()) {
            Runnable end = () -> expire(stream, arrival);
            arrival.deadline =
                    context.executor().schedule(end, SECONDS_TO_ARRIVE, TimeUnit.SECONDS);
        }
    }

    private void payBack(Http2Stream stream, Arrival arrival) throws Http2Exception {
        int owed = arrival.owed;
        arrival.owed = 0;
        flow.consumeBytes(stream, owed);
    }

    private void expire(Http2Stream stream, Arrival arrival) {
        try {
            refuse(stream, arrival);
        } catch (Http2Exception e) {
            LOG.debug("connection failed while rejecting a stalled request", e);
        }
    }

    private void refuse(Http2Stream stream, Arrival arrival) throws Http2Exception {
        end(arrival);
        farewell.say(stream, EtcdError.TOO_MANY_REQUESTS);
    }

    /**
 * Releases the previous message's reservation, or cancels its wait.
 */
    private void leave(Arrival arrival) {
        arrival.endDeadline();
        var turn = arrival.turn;
        if (turn != null) {
            arrival.turn = null;
            admission.room().giveUp(turn);
        }
        if (arrival.charged > 0) {
            admission.room().giveBack(arrival.charged);
            arrival.charged = 0;
        }
    }

    private void end(Arrival arrival) {
        arrival.over = true;
        leave(arrival);
    }

    /**
 * Returns a listener that releases a stream's memory when it closes.
 */
    private Http2Connection.Listener ends() {
        return new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                Arrival arrival = stream.getProperty(arrivals);
                if (arrival != null) {
                    end(arrival);
                }
            }
        };
    }

    @Override
    public boolean consumeBytes(Http2Stream stream, int count) throws Http2Exception {
        Arrival arrival = stream == null ? null : stream.getProperty(arrivals);
        if (arrival != null && arrival.waits()) {
            arrival.owed += count;
            return false;
        }
        return flow.consumeBytes(stream, count);
    }
}

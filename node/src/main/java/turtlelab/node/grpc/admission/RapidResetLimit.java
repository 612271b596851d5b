package turtlelab.node.grpc.admission;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import java.time.Duration;
import turtlelab.node.base.TimeSource;

/**
 * A limit on the streams of one connection that are reset as soon as they are opened (CVE-2023-44487), by the client or
 * because of its protocol errors. gRPC's own limit counts every reset. But etcd's client ends each
 * {@code KeepAliveOnce} with one, and so does any call whose deadline expires. Event loop only.
 */
final class RapidResetLimit extends Http2ConnectionAdapter {
    static final int MAX_RESETS = 10_000;
    private static final Duration WINDOW = Duration.ofSeconds(30);

    /** A client that has waited this long for a response is giving up an ordinary call. */
    private static final Duration MIN_WAIT = Duration.ofMillis(100);

    private final Http2Connection.PropertyKey rapidUntil;
    private final TimeSource time;
    private final Runnable disconnect;
    private long windowEnd;
    private int resets;

    RapidResetLimit(Http2Connection connection, TimeSource time, Runnable disconnect) {
        this.rapidUntil = connection.newKey();
        this.time = time;
        this.disconnect = disconnect;
        this.windowEnd = time.deadline(WINDOW);
    }

    static void install(Http2ConnectionHandler http2, ChannelHandlerContext context) {
        Runnable disconnect = () -> http2.onError(
                context, false, Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "too_many_rststreams"));
        var connection = http2.connection();
        connection.addListener(new RapidResetLimit(
                connection, TimeSource.SYSTEM, () -> context.executor().execute(disconnect)));
    }

    @Override
    public void onStreamActive(Http2Stream stream) {
        stream.setProperty(rapidUntil, time.deadline(MIN_WAIT));
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        Long deadline = stream.getProperty(rapidUntil);
        if (stream.isHeadersSent() || deadline == null || time.isPast(deadline)) {
            return;
        }
        if (time.isPast(windowEnd)) {
            windowEnd = time.deadline(WINDOW);
            resets = 0;
        }
        if (++resets == MAX_RESETS + 1) {
            disconnect.run();
        }
    }
}

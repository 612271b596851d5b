package turtlelab.node.grpc.admission;

import io.grpc.Status;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import java.nio.channels.ClosedChannelException;

/**
 * A call's HTTP/2 stream, for the two responses that gRPC's API cannot give: a rejection before the
 * request is read, and a message that is never in memory as a whole. After {@link #end},
 * gRPC sees a cancellation.
 */
public record Http2Call(Http2ConnectionHandler http2, ChannelHandlerContext context, int id) {
    private static final ScopedValue<Http2Call> STARTING = ScopedValue.newInstance();

    /** A connection's key for the sum of the window updates that each of its streams has received. */
    private static final AttributeKey<Http2Connection.PropertyKey> GRANTED = AttributeKey.valueOf("grantedBytes");

    /** Makes {@link #starting} available to the handlers of a connection's calls. */
    static void install(Http2ConnectionHandler http2, Channel channel) {
        var granted = http2.connection().newKey();
        channel.attr(GRANTED).set(granted);
        var decoder = http2.decoder();
        decoder.frameListener(new Http2FrameListenerDecorator(decoder.frameListener()) {
            @Override
            public void onHeadersRead(
                    ChannelHandlerContext context,
                    int id,
                    Http2Headers headers,
                    int dependency,
                    short weight,
                    boolean exclusive,
                    int padding,
                    boolean end)
                    throws Http2Exception {
                ScopedValue.where(STARTING, new Http2Call(http2, context, id)).call(() -> {
                    super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, end);
                    return id;
                });
            }

            @Override
            public void onWindowUpdateRead(ChannelHandlerContext context, int id, int bytes) throws Http2Exception {
                var stream = http2.connection().stream(id);
                if (stream != null) {
                    stream.setProperty(granted, grantedBytes(stream, granted) + bytes);
                }
                super.onWindowUpdateRead(context, id, bytes);
            }
        });
    }

    /** The call whose handler is being started; the server must use the direct executor. */
    public static Http2Call starting() {
        return STARTING.get();
    }

    /**
     * Sends bytes of the response. The future ends when flow control has let them go. Any thread.
     */
    public ChannelFuture write(byte[] bytes) {
        var written = context.newPromise();
        context.executor().execute(() -> write(bytes, false, written));
        return written;
    }

    /** Does the same for a call whose headers have been handed to gRPC. */
    public ChannelFuture writeAfterHeaders(byte[] bytes) {
        var written = context.newPromise();
        context.executor().execute(() -> write(bytes, true, written));
        return written;
    }

    private void write(byte[] bytes, boolean grpcSendsHeaders, ChannelPromise written) {
        var stream = http2.connection().stream(id);
        if (stream == null || stream.isResetSent()) {
            var _ = written.setFailure(new ClosedChannelException());
            return;
        }
        if (!stream.isHeadersSent()) {
            if (grpcSendsHeaders) { // They are in gRPC's write queue, which this event loop is about to drain.
                context.executor().execute(() -> write(bytes, true, written));
                return;
            }
            var _ = http2.encoder().writeHeaders(context, id, headers(), 0, false, context.newPromise());
        }
        var _ = http2.encoder().writeData(context, id, Unpooled.wrappedBuffer(bytes), 0, false, written);
        http2.flush(context);
    }

    /** Whether data waits for the client, in this stream's flow control or before the socket. Event loop only. */
    public boolean hasUnsentData() {
        var stream = http2.connection().stream(id);
        var channel = context.channel();
        return channel.bytesBeforeUnwritable() < channel.config().getWriteBufferHighWaterMark()
                || (stream != null && http2.encoder().flowController().hasFlowControlled(stream));
    }

    /** A number that grows by each byte of the response that flow control lets go. Event loop only. */
    public long sendProgress() {
        var stream = http2.connection().stream(id);
        if (stream == null) {
            return 0;
        }
        return grantedBytes(stream, context.channel().attr(GRANTED).get())
                - http2.encoder().flowController().windowSize(stream);
    }

    private static long grantedBytes(Http2Stream stream, Http2Connection.PropertyKey key) {
        Long sum = stream.getProperty(key);
        return sum == null ? 0 : sum;
    }

    /** Returns the memory of the handled requests to their budget, although the call stays open. Any thread. */
    public void releaseRequest() {
        context.executor().execute(() -> {
            var stream = http2.connection().stream(id);
            if (stream != null
                    && http2.connection().local().flowController() instanceof AdmissionFlowController admission) {
                admission.releaseHandled(stream);
            }
        });
    }

    /** Ends the call with a status. Event loop only. */
    public void end(Status status) {
        var stream = http2.connection().stream(id);
        if (stream == null || stream.isResetSent()) {
            return;
        }
        if (!stream.state().localSideOpen()) { // gRPC has sent a status, and a second would end the connection.
            context.executor().execute(this::reset);
            return;
        }
        var trailers = stream.isHeadersSent() ? new DefaultHttp2Headers() : headers();
        trailers.setInt("grpc-status", status.getCode().value());
        if (status.getDescription() != null) {
            trailers.set("grpc-message", status.getDescription());
        }
        var _ = http2.encoder().writeHeaders(context, id, trailers, 0, true, context.newPromise());
        try {
            http2.decoder().frameListener().onRstStreamRead(context, id, Http2Error.CANCEL.code());
        } catch (Http2Exception e) {
            http2.onError(context, false, e);
        }
        context.executor().execute(this::reset); // The caller may still use the stream.
        context.flush();
    }

    /** The client need not send the rest, and unsent data is dropped. */
    private void reset() {
        var stream = http2.connection().stream(id);
        if (stream != null
                && (stream.state().remoteSideOpen()
                        || http2.encoder().flowController().hasFlowControlled(stream))) {
            var _ = http2.resetStream(context, id, Http2Error.NO_ERROR.code(), context.newPromise());
            context.flush();
        }
    }

    private static Http2Headers headers() {
        return new DefaultHttp2Headers().status("200").set("content-type", "application/grpc");
    }
}

package turtlelab.node.grpc.admission;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import turtlelab.node.grpc.EtcdError;

/**
 * A rejection of a call whose request is unread. The client gets an error status, and the gRPC
 * server sees a cancellation.
 */
record CallRejection(Http2ConnectionHandler http2, ChannelHandlerContext context) {

    void send(Http2Stream stream, EtcdError error) throws Http2Exception {
        int id = stream.id();
        var trailers = trailers(error, stream.isHeadersSent());
        var _ = http2.encoder().writeHeaders(context, id, trailers, 0, true, context.newPromise());
        http2.decoder().frameListener().onRstStreamRead(context, id, Http2Error.CANCEL.code());
        context.executor().execute(() -> close(id)); // The caller still uses the stream.
        context.flush();
    }

    /** The client need not send the rest. */
    private void close(int id) {
        if (http2.connection().stream(id) != null) {
            long reason = Http2Error.NO_ERROR.code();
            var _ = http2.resetStream(context, id, reason, context.newPromise());
            context.flush();
        }
    }

    private static Http2Headers trailers(EtcdError error, boolean headersSent) {
        var trailers = new DefaultHttp2Headers();
        if (!headersSent) {
            trailers.status("200").set("content-type", "application/grpc");
        }
        return trailers.setInt("grpc-status", error.code().value())
                .set("grpc-message", error.text());
    }
}

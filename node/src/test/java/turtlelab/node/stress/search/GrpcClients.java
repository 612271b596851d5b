package turtlelab.node.stress.search;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.util.ReferenceCountUtil;

/** A burst's gRPC clients on plain HTTP/2 streams, because a gRPC library would hold each response whole. */
final class GrpcClients extends BurstClients {
    private static final int STREAMS_PER_CONNECTION = 100;

    GrpcClients(Burst burst, V3Call call, ClientConnector connector) {
        super(burst, connector);
        var message = call.request().toByteArray();
        var body = Unpooled.unreleasableBuffer(Unpooled.buffer());
        for (int i = 0; i < burst.repeats(); i++) {
            body.writeByte(0).writeInt(message.length).writeBytes(message);
        }
        var headers = new DefaultHttp2Headers()
                .method("POST")
                .scheme("http")
                .authority("node")
                .path(call.method().grpcPath())
                .set("content-type", "application/grpc")
                .set("te", "trailers");
        if (!connector.token().isEmpty()) {
            headers.set("token", connector.token());
        }
        int half = body.readableBytes() / 2;
        for (int first = 0; first < burst.clients(); first += STREAMS_PER_CONNECTION) {
            var streams = new Http2StreamChannelBootstrap(openConnection());
            for (int client = first; client < Math.min(burst.clients(), first + STREAMS_PER_CONNECTION); client++) {
                var opened = streams.handler(new ResponseReader(client)).open().awaitUninterruptibly();
                if (!opened.isSuccess()) {
                    end(client, DISCONNECTED);
                    continue;
                }
                var stream = register(opened.getNow());
                limitWaiting(client, stream);
                var _ = stream.write(new DefaultHttp2HeadersFrame(headers));
                send(
                        stream,
                        new DefaultHttp2DataFrame(body.slice(0, half)),
                        new DefaultHttp2DataFrame(body.slice(half, body.readableBytes() - half), true));
            }
        }
    }

    private Channel openConnection() {
        var connection = connect(
                Http2FrameCodecBuilder.forClient()
                        .gracefulShutdownTimeoutMillis(0)
                        .build(),
                new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
        // As in Go's client, a stream that is not read does not block the others of its connection.
        connection.writeAndFlush(new DefaultHttp2WindowUpdateFrame(1 << 30)).awaitUninterruptibly();
        return connection;
    }

    private final class ResponseReader extends SimpleChannelInboundHandler<Object> {
        private final int client;
        private String lastEvent = "";

        ResponseReader(int client) {
            this.client = client;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object frame) {
            if (frame instanceof Http2DataFrame data) {
                receive(client, context.channel(), data.content().readableBytes());
            } else if (frame instanceof Http2HeadersFrame trailers && trailers.isEndStream()) {
                var status = String.valueOf(trailers.headers().get("grpc-status"));
                end(
                        client,
                        status.equals("0")
                                ? ""
                                : trailers.headers().get("grpc-message", status).toString());
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            lastEvent = String.valueOf(event);
            ReferenceCountUtil.release(event);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            lastEvent = cause.toString();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(
                    client,
                    context.channel().config().isAutoRead() ? DISCONNECTED + " without a status: " + lastEvent : "");
        }
    }
}

package turtlelab.node.stress.search;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** A burst's gRPC clients on plain HTTP/2 streams, because a gRPC library would hold each response whole. */
final class GrpcClients extends BurstClients {
    private static final int STREAMS_PER_CONNECTION = 100;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    GrpcClients(Burst burst, InetSocketAddress node) {
        super(burst);
        var message = burst.request().toByteArray();
        var body = Unpooled.buffer();
        for (int i = 0; i < burst.repeats(); i++) {
            body.writeByte(0).writeInt(message.length).writeBytes(message);
        }
        var headers = new DefaultHttp2Headers()
                .method("POST")
                .scheme("http")
                .authority("node")
                .path(burst.method().grpcPath())
                .set("content-type", "application/grpc")
                .set("te", "trailers");
        for (int first = 0; first < burst.clients(); first += STREAMS_PER_CONNECTION) {
            var streams = new Http2StreamChannelBootstrap(connect(node));
            for (int client = first; client < Math.min(burst.clients(), first + STREAMS_PER_CONNECTION); client++) {
                var stream = streams.handler(new ResponseReader(client))
                        .open()
                        .syncUninterruptibly()
                        .getNow();
                var _ = stream.write(new DefaultHttp2HeadersFrame(headers));
                var _ = stream.writeAndFlush(new DefaultHttp2DataFrame(body.retainedDuplicate(), true));
            }
        }
    }

    private Channel connect(InetSocketAddress node) {
        var connection = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(Http2FrameCodecBuilder.forClient()
                        .gracefulShutdownTimeoutMillis(0)
                        .build())
                .connect(node)
                .syncUninterruptibly()
                .channel();
        connection.pipeline().addLast(new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
        // As in Go's client, a stream that is not read does not block the others of its connection.
        connection.writeAndFlush(new DefaultHttp2WindowUpdateFrame(1 << 30)).syncUninterruptibly();
        return connection;
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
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
                context.channel()
                        .config()
                        .setAutoRead(receive(client, data.content().readableBytes()));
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
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            lastEvent = cause.toString();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(
                    client,
                    context.channel().config().isAutoRead() ? "the stream ended without a status: " + lastEvent : "");
        }
    }
}

package turtlelab.node.stress.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.util.JsonFormat;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufHolder;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Collections;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A burst's clients of the JSON gateway or its WebSockets, with a connection each. */
final class JsonClients extends BurstClients {
    private static final int RECEIVE_BUFFER_BYTES = 64 * 1024;
    private static final int MAX_ERROR_BYTES = 1_000;
    private static final Pattern ERROR = Pattern.compile("\"message\":\"(.*?)\",\"|^(etcdserver: .*)");

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final byte[] request;

    JsonClients(Burst burst, InetSocketAddress node) throws IOException {
        super(burst);
        request = JsonFormat.printer()
                .preservingProtoFieldNames()
                .omittingInsignificantWhitespace()
                .print(burst.request())
                .getBytes(UTF_8);
        var bootstrap = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_CLOSE, false)
                .option(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
        for (int client = 0; client < burst.clients(); client++) {
            var connection = bootstrap
                    .handler(new HttpClientCodec())
                    .connect(node)
                    .syncUninterruptibly()
                    .channel();
            var reader = new ResponseReader(client);
            connection.pipeline().addLast(reader);
            if (burst.transport() == Burst.Transport.WEBSOCKET) {
                // On another thread, the response could arrive before the handshake has added its encoder.
                connection.eventLoop().execute(() -> {
                    var _ = reader.handshaker.handshake(connection);
                });
            } else {
                post(connection);
            }
        }
    }

    private void post(Channel connection) {
        var body = Unpooled.wrappedBuffer(
                Collections.nCopies(burst.repeats(), request).toArray(byte[][]::new));
        var post = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.POST, burst.method().gatewayPath(), body);
        post.headers().set("Host", "node").set("Content-Length", body.readableBytes());
        // Clients keep their connections, and a server may prepare one for more after its first request.
        var earlier = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.OPTIONS, "/");
        earlier.headers().set("Host", "node");
        var _ = connection.write(earlier);
        var _ = connection.writeAndFlush(post);
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private final class ResponseReader extends SimpleChannelInboundHandler<Object> {
        private final int client;
        private final WebSocketClientHandshaker handshaker = WebSocketClientHandshakerFactory.newHandshaker(
                URI.create("ws://node" + burst.method().gatewayPath()), WebSocketVersion.V13, null, false, null);
        private int status;
        private int responses;

        ResponseReader(int client) {
            this.client = client;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpResponse response) {
                status = response.status().code();
                if (status == 101) {
                    upgrade(context.channel(), response);
                }
            } else if (message instanceof ByteBufHolder holder
                    && holder.content().isReadable()) {
                int size = holder.content().readableBytes();
                var error =
                        ERROR.matcher(size < MAX_ERROR_BYTES ? holder.content().toString(UTF_8) : "");
                if (error.find()) {
                    end(
                            client,
                            Objects.requireNonNullElse(error.group(1), error.group(2))
                                    .replace("\\", ""));
                    var _ = context.close();
                }
                context.channel().config().setAutoRead(receive(client, size));
            }
            if (message instanceof CloseWebSocketFrame close) {
                end(client, close.statusCode() == 1000 ? "" : "WebSocket status " + close.statusCode());
            } else if (message instanceof LastHttpContent && status != 101 && ++responses == 2) {
                end(client, status == 200 ? "" : "HTTP status " + status);
            }
        }

        private void upgrade(Channel connection, HttpResponse response) {
            var whole = new DefaultFullHttpResponse(response.protocolVersion(), response.status());
            whole.headers().set(response.headers());
            handshaker.finishHandshake(connection, whole);
            for (int i = 0; i < burst.repeats(); i++) {
                var _ = connection.write(new TextWebSocketFrame(Unpooled.wrappedBuffer(request)));
            }
            connection.flush();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(client, cause.toString());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(client, "the connection was closed without a response");
        }
    }
}

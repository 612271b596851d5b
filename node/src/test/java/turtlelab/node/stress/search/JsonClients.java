package turtlelab.node.stress.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaders;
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
import java.net.URI;
import java.util.Collections;

/** A burst's clients of the v2 API, the JSON gateway or its WebSockets, with a connection each. */
final class JsonClients extends BurstClients {

    private static final int MAX_ERROR_BYTES = 1_000;

    private final HttpHeaders headers = new DefaultHttpHeaders();
    private final byte[] request;

    JsonClients(Burst burst, ClientConnector connector) throws IOException {
        super(burst, connector);
        request = burst.call().httpBody();
        if (burst.call() instanceof V2Call) {
            headers.set("Content-Type", "application/x-www-form-urlencoded");
        } else if (!connector.token().isEmpty()) {
            headers.set("Authorization", connector.token());
        }
        for (int client = 0; client < burst.clients(); client++) {
            var reader = new ResponseReader(client);
            var connection = connect(new HttpClientCodec(), reader);
            limitWaiting(client, connection);
            if (burst.transport() == Burst.Transport.WEBSOCKET) {
                // On another thread, the response could arrive before the handshake has added its encoder.
                connection.eventLoop().execute(() -> {
                    var _ = reader.handshaker.handshake(connection);
                });
            } else {
                sendRequest(connection);
            }
        }
    }

    private void sendRequest(Channel connection) {
        var body = Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(
                Collections.nCopies(burst.repeats(), request).toArray(byte[][]::new)));
        var head = new DefaultHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(burst.call().httpMethod()),
                burst.call().httpTarget());
        head.headers().set(headers).set("Host", "node");
        if (burst.behaviour().isChunked()) {
            head.headers().set("Transfer-Encoding", "chunked");
        } else {
            head.headers().set("Content-Length", body.readableBytes());
        }
        // Clients keep their connections, and a server may prepare one for more after its first request.
        var earlier = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.OPTIONS, "/");
        earlier.headers().set("Host", "node");
        var _ = connection.write(earlier);
        var _ = connection.write(head);
        send(
                connection,
                new DefaultHttpContent(body.readSlice(body.readableBytes() / 2)),
                new DefaultLastHttpContent(body));
    }

    private final class ResponseReader extends SimpleChannelInboundHandler<Object> {
        private final int client;
        private final WebSocketClientHandshaker handshaker = WebSocketClientHandshakerFactory.newHandshaker(
                URI.create("ws://node" + burst.call().httpTarget()), WebSocketVersion.V13, null, false, headers);
        private int status;
        private int responses;
        private String errorText = "";

        ResponseReader(int client) {
            this.client = client;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpResponse response) {
                status = response.status().code();
                if (status == 101) {
                    upgrade(context.channel(), response);
                } else if (responses == 1 && status == 200 && isV2Watch()) {
                    receive(client, context.channel(), 0);
                }
            } else if (message instanceof ByteBufHolder holder
                    && holder.content().isReadable()) {
                readContent(context, holder.content());
            }
            if (message instanceof CloseWebSocketFrame close) {
                end(client, close.statusCode() == 1000 ? "" : "WebSocket status " + close.statusCode());
            } else if (message instanceof LastHttpContent && status != 101 && ++responses == 2) {
                end(client, status < 300 ? "" : "HTTP status " + status + " " + errorText);
            }
        }

        private boolean isV2Watch() {
            return burst.call() instanceof V2Call call && call.mayStayOpen();
        }

        private void readContent(ChannelHandlerContext context, ByteBuf content) {
            int size = content.readableBytes();
            if (status >= 300 || size < MAX_ERROR_BYTES) {
                var text = content.toString(content.readerIndex(), Math.min(size, MAX_ERROR_BYTES), UTF_8);
                errorText = status >= 300 && errorText.length() < MAX_ERROR_BYTES ? errorText + text : text;
                RefusalCheck.findError(errorText).ifPresent(it -> end(client, it));
            }
            if (isV2Watch() && status == 200 && content.getByte(content.writerIndex() - 1) == '\n') {
                end(client, ""); // It has a whole event.
            }
            receive(client, context.channel(), size);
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
            end(client, cause instanceof IOException ? DISCONNECTED + ": " + cause : cause.toString());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(client, DISCONNECTED + " without a whole response");
        }
    }
}

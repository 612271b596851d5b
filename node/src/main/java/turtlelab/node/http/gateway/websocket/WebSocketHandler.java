package turtlelab.node.http.gateway.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.listener.http.ClientConnection;

/**
 * A handler of one call over a WebSocket. Incoming messages form the body, each response is one
 * message, and the connection closes with the call. A virtual thread serves it; Jetty's threads
 * never block. Public because Jetty requires it.
 */
public final class WebSocketHandler implements Session.Listener, JsonResponseWriter {
    private static final Logger LOG = LoggerFactory.getLogger(WebSocketHandler.class);

    private final Map<String, String> headers;
    private final JsonCall call;
    private final ClientConnection connection;
    private final WebSocketInput body = new WebSocketInput(this::demand);
    private volatile @Nullable Session session;

    WebSocketHandler(Map<String, String> headers, JsonCall call, ClientConnection connection) {
        this.connection = connection;
        this.headers = headers;
        this.call = call;
    }

    private Session session() {
        return Objects.requireNonNull(session, "not open yet");
    }

    private void demand() {
        session().demand();
    }

    @Override
    public void onWebSocketOpen(Session opened) {
        session = opened;
        opened.addIdleTimeoutListener(_ -> waitsForClient());
        opened.demand();
        Thread.ofVirtual().name("websocket").start(this::serve);
    }

    /** A busy node can pause for longer than the idle timeout. Jetty allows for that in HTTP, but not in WebSockets. */
    private boolean waitsForClient() {
        return body.isAwaited() || connection.isWriteBlocked();
    }

    private void serve() {
        try {
            call.serve(body, headers, this);
            session().close(StatusCode.NORMAL, "", disconnecting());
        } catch (IOException e) {
            LOG.debug("WebSocket client disconnected", e);
            session().disconnect();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            session().disconnect();
        } catch (RuntimeException bug) {
            LOG.error("internal error in a WebSocket call", bug);
            session().close(StatusCode.SERVER_ERROR, "", disconnecting());
        }
    }

    /** Does not wait for the client's close frame. */
    private Callback disconnecting() {
        return Callback.from(() -> session().disconnect(), _ -> session().disconnect());
    }

    @Override
    public void onWebSocketText(String message) {
        body.add(message.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void onWebSocketBinary(ByteBuffer payload, Callback callback) {
        var bytes = new byte[payload.remaining()];
        payload.get(bytes);
        body.add(bytes);
        callback.succeed();
    }

    @Override
    public void onWebSocketError(Throwable cause) {
        LOG.debug("WebSocket failed", cause);
        body.end();
    }

    @Override
    public void onWebSocketClose(int code, String reason, Callback callback) {
        body.end();
        callback.succeed();
    }

    @Override
    public void keepOpen() {
        session().setIdleTimeout(Duration.ZERO);
    }

    @Override
    public void write(String json) throws IOException, InterruptedException {
        writePart(json, true);
    }

    @Override
    public void writePart(String json, boolean isLast) throws IOException, InterruptedException {

        send(json, isLast);
    }

    @Override
    public void fail(int httpStatus, String json) throws IOException, InterruptedException {
        send(json, true);
    }

    /** Blocks until the message is sent, so the socket provides backpressure. */
    private void send(String json, boolean isLast) throws IOException, InterruptedException {
        var text = json.stripTrailing();
        try {
            Callback.Completable.with(sent -> session().sendPartialText(text, isLast, sent))
                    .get();
        } catch (ExecutionException e) {
            throw new IOException(e);
        }
    }

    @Override
    public ClientConnection connection() {
        return connection;
    }

    @Override
    public boolean isDisconnected(boolean isReaderDone) {
        return !session().isOpen();
    }
}

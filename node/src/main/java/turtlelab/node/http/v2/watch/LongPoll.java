package turtlelab.node.http.v2.watch;

import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.TimeSource;
import turtlelab.node.http.v2.wire.V2EventJson;
import turtlelab.node.listener.http.ClientConnection;
import turtlelab.node.state.v2.V2Result.Event;

/**
 * The response to a v2 watch: headers at once, then one JSON line per event. It holds no thread
 * while waiting, and ends with the watcher.
 */
final class LongPoll implements V2Watcher.Client {
    private static final Logger LOG = LoggerFactory.getLogger(LongPoll.class);

    private final ClientConnection connection;
    private final OutputStream body;
    private final TimeSource time;
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    private LongPoll(ClientConnection connection, OutputStream body, TimeSource time) {
        this.connection = connection;
        this.body = body;
        this.time = time;
    }

    /** Sends the headers, which {@code ctx} holds already. */
    static LongPoll begin(Context ctx, TimeSource time) throws IOException {
        var body = ctx.res().getOutputStream(); // Javalin's own stream swallows a flush.
        ctx.res().flushBuffer();
        var connection = ClientConnection.of(ctx.req());
        connection.disableIdleTimeout();
        return new LongPoll(connection, body, time);
    }

    /** The idle timeout applies only during a write, to disconnect a client that does not read. */
    @Override
    public boolean send(Event event) {
        connection.restoreIdleTimeout();
        try {
            body.write(V2EventJson.of(event, time.now()).getBytes(StandardCharsets.UTF_8));
            body.flush();
            return true;
        } catch (IOException e) {
            LOG.debug("watch client disconnected", e);
            return false;
        } finally {
            connection.disableIdleTimeout();
        }
    }

    @Override
    public void end() {
        connection.restoreIdleTimeout();
        end.complete(null);
    }

    ClientConnection connection() {
        return connection;
    }

    /** Completes when the response has ended. */
    CompletableFuture<Void> whenEnded() {
        return end;
    }
}

package turtlelab.node.http.v2.watch;

import io.javalin.http.Context;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.eclipse.jetty.ee10.servlet.HttpOutput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.TimeSource;
import turtlelab.node.http.v2.wire.V2EventWriter;
import turtlelab.node.http.v2.wire.V2ResponseBudget;
import turtlelab.node.listener.http.ClientConnection;
import turtlelab.node.state.v2.V2Result.Event;

/**
 * The response to a v2 watch: headers at once, then one JSON line per event. It holds no thread
 * while waiting, and ends with the watcher.
 */
final class LongPoll implements V2Watcher.Client {
    private static final Logger LOG = LoggerFactory.getLogger(LongPoll.class);

    private final ClientConnection connection;
    private final HttpOutput body;
    private final TimeSource time;
    private final V2ResponseBudget.Reservation memory;
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    private LongPoll(ClientConnection connection, HttpOutput body, TimeSource time, V2ResponseBudget responses) {
        this.connection = connection;
        this.body = body;
        this.time = time;
        this.memory = responses.open();
    }

    /** Sends the headers, which {@code ctx} holds already. */
    static LongPoll begin(Context ctx, TimeSource time, V2ResponseBudget responses) throws IOException {
        var body = (HttpOutput) ctx.res().getOutputStream(); // Javalin's own stream swallows a flush.
        ctx.res().flushBuffer();
        var connection = ClientConnection.of(ctx.req());
        connection.disableIdleTimeout();
        return new LongPoll(connection, body, time, responses);
    }

    /** The idle timeout applies only during a write, to disconnect a client that does not read. */
    @Override
    public V2Watcher.Delivery send(Event event) {
        connection.restoreIdleTimeout();
        try (var writer = new V2EventWriter(memory, connection, body, event)) {
            writer.writeLine(time.now());
            return V2Watcher.Delivery.SENT;
        } catch (V2EventWriter.NoMemoryException _) {
            return V2Watcher.Delivery.NO_MEMORY;
        } catch (IOException e) {
            LOG.debug("watch client disconnected", e);
            return V2Watcher.Delivery.DISCONNECTED;
        } finally {
            connection.disableIdleTimeout();
        }
    }

    @Override
    public void runInTurn(Runnable retry, Executor threads) {
        memory.runInTurn(retry, threads);
    }

    @Override
    public void end() {
        memory.close();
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

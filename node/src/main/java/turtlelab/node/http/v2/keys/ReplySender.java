package turtlelab.node.http.v2.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;
import java.util.function.Supplier;
import org.eclipse.jetty.ee10.servlet.HttpOutput;
import org.jspecify.annotations.Nullable;
import turtlelab.node.http.v2.wire.V2EventWriter;
import turtlelab.node.http.v2.wire.V2ResponseBudget;
import turtlelab.node.listener.http.ClientConnection;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2Result;

/**
 * The sender of one request's reply, which waits for its turn if the reply gets no memory. A read drops its result
 * meanwhile, since a listing keeps a whole version of the tree alive. Used by the request's thread; blocks.
 */
final class ReplySender implements AutoCloseable {
    private final Context ctx;
    private final Replica replica;
    private final V2ResponseBudget budget;
    private final V2ResponseBudget.Reservation memory;
    private @Nullable Postponed postponed;
    private boolean hasWaited;

    /** A reply that waits for memory, and the length of the keys and values that it keeps alive. */
    private record Postponed(Supplier<KeysReply> reply, long keptBytes) {}

    ReplySender(Context ctx, Replica replica, V2ResponseBudget budget) {
        this.ctx = ctx;
        this.replica = replica;
        this.budget = budget;
        this.memory = budget.open();
    }

    /** Sends a reply now, or leaves it to {@link #sendPostponed}. */
    void send(KeysReply reply) throws IOException {
        reply.headers().forEach(ctx::header);
        ctx.status(reply.status()).header("Content-Type", "application/json");
        switch (reply.body()) {
            case KeysReply.Body.Text(var json) -> output().write(json.getBytes(UTF_8));
            case KeysReply.Body.OfError(var error) -> write(reply, error, Instant.EPOCH); // An error has no TTL.
            case KeysReply.Body.OfEvent(var event, var now) -> write(reply, event, now);
        }
    }

    /** Waits for memory and sends the reply, if it was postponed. The caller must not keep the reply. */
    void sendPostponed() throws IOException, InterruptedException {
        while (postponed != null) {
            var waiting = postponed;
            postponed = null;
            hasWaited = true;
            memory.awaitTurn(ClientConnection.of(ctx.req()), waiting.keptBytes);
            send(waiting.reply.get());
        }
    }

    private void write(KeysReply reply, V2Result result, Instant now) throws IOException {
        var writer = new V2EventWriter(memory, ClientConnection.of(ctx.req()), output(), result);
        try (writer) {
            writer.writeBody(now);
        } catch (V2EventWriter.NoMemoryException _) {
            if (hasWaited || reply.reportsChange() || budget.mayWait()) {
                postponed = reply.reread()
                        .map(it -> new Postponed(it, 0))
                        .orElseGet(() -> new Postponed(() -> reply, writer.keptBytes()));
            } else {
                send(KeysReply.tooManyWaiting(replica));
            }
        }
    }

    /** Javalin's result() would copy the body through a new buffer of 32 KiB. */
    private HttpOutput output() throws IOException {
        return (HttpOutput) ctx.res().getOutputStream();
    }

    @Override
    public void close() {
        memory.close();
    }
}

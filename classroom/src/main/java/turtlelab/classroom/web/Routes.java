package turtlelab.classroom.web;

import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * A routing table in which a path is registered by purpose and always gets the matching security checks. Handlers may throw {@link Refusal}.
 */
public final class Routes {
    private static final int LARGEST_CHANGE = 64 * 1024;

    private final Guard guard;
    private final PageFiles files;
    private final Map<String, Reading> table = new HashMap<>();

    Routes(Guard guard, PageFiles files) {
        this.guard = guard;
        this.files = files;
    }

    /**
 * A handler for a request without a body.
 */
    public interface Reading {
        void answer(Context http) throws IOException, InterruptedException;
    }

    /**
 * A handler for a request with a JSON object as its body.
 */
    public interface Change {
        void answer(JsonNode body, Context http) throws IOException, InterruptedException;
    }

    /** A {@code GET} that changes nothing; needs the token unless the site is on loopback. */
    public void read(String path, Reading reading) {
        table.put(
                path,
                http -> {
                    guard.method(http, "GET");
                    guard.reader(http);
                    reading.answer(http);
                });
    }

    /** A {@code POST} of the page itself, with the token. */
    public void change(String path, Change change) {
        table.put(
                path,
                http -> {
                    guard.method(http, "POST");
                    guard.ownPage(http);
                    guard.owner(http);
                    change.answer(guard.body(http, LARGEST_CHANGE), http);
                });
    }

    /** A {@code POST} of a program, never of a browser; the route itself checks who calls. */
    public void call(String path, int mostBytes, Change change) {
        table.put(
                path,
                http -> {
                    guard.method(http, "POST");
                    guard.noPage(http);
                    change.answer(guard.body(http, mostBytes), http);
                });
    }

    void serveIn(JavalinConfig config) {
        config.routes.before(this::serve);
    }

    private void serve(Context http) throws IOException {
        http.skipRemainingHandlers();
        Policy.HEADERS.forEach(http.res()::setHeader);
        try {
            guard.admit(http);
            table.getOrDefault(http.path(), this::file).answer(http);
        } catch (Refusal refusal) {
            refuse(http, refusal);
        } catch (InterruptedException _) {
            refuse(http, new Refusal(503, "The server is shutting down."));
        }
    }

    private void file(Context http) throws IOException {
        guard.method(http, "GET");
        files.send(http);
    }

    private static void refuse(Context http, Refusal refusal) {
        http.status(refusal.status()).contentType(Policy.TEXT).result(refusal.sentence());
    }
}

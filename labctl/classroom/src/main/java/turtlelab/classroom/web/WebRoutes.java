package turtlelab.classroom.web;

import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.io.EOFException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.Json;

/**
 * A routing table in which a path is registered by purpose and always gets the matching security
 * checks. Handlers may throw {@link WebException}.
 */
public final class WebRoutes {
    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final WebGuard guard;
    private final PageFiles files;
    private final Map<String, Handler> table = new HashMap<>();

    WebRoutes(WebGuard guard, PageFiles files) {
        this.guard = guard;
        this.files = files;
    }

    /** A handler for a request without a body. */
    public interface Handler {
        void handle(Context http) throws IOException, InterruptedException;
    }

    /** A handler for a request with a JSON object as its body. */
    public interface JsonHandler {
        void handle(JsonNode body, Context http) throws IOException, InterruptedException;
    }

    /** A {@code GET} that changes nothing; needs the token unless the site is on loopback. */
    public void read(String path, Handler handler) {
        table.put(path, http -> {
            guard.requireMethod(http, "GET");
            guard.requireReadAccess(http);
            handler.handle(http);
        });
    }

    /** A {@code GET} of a link that opens in a new tab; the route itself checks the link's secret. */
    public void link(String path, Handler handler) {
        table.put(path, http -> {
            guard.requireMethod(http, "GET");
            handler.handle(http);
        });
    }

    /** A {@code POST} of the page itself, with the token. */
    public void change(String path, JsonHandler jsonHandler) {
        table.put(path, http -> {
            guard.requireMethod(http, "POST");
            guard.requireSameOrigin(http);
            guard.requireToken(http);
            jsonHandler.handle(guard.body(http, MAX_BODY_BYTES), http);
        });
    }

    /** A {@code POST} of the page itself that asks for a token; the route limits its callers. */
    public void enter(String path, int maxBytes, JsonHandler jsonHandler) {
        table.put(path, http -> {
            guard.requireMethod(http, "POST");
            guard.requireSameOrigin(http);
            jsonHandler.handle(guard.body(http, maxBytes), http);
        });
    }

    /** The request's bearer token; empty without one. */
    public static String tokenOf(Context http) {
        var header = Objects.requireNonNullElse(http.header("Authorization"), "");
        return header.startsWith("Bearer ") ? header.substring("Bearer ".length()) : "";
    }

    /** Responds with this value as JSON. */
    public static void sendJson(Context http, Object value) {
        http.contentType("application/json; charset=utf-8").result(Json.write(value));
    }

    /** A {@code POST} of a program, never of a browser; the route itself checks who calls. */
    public void call(String path, int maxBytes, JsonHandler jsonHandler) {
        table.put(path, http -> {
            guard.requireMethod(http, "POST");
            guard.requireNoOrigin(http);
            jsonHandler.handle(guard.body(http, maxBytes), http);
        });
    }

    void register(JavalinConfig config) {
        config.routes.before(this::serve);
    }

    private void serve(Context http) throws IOException {
        http.skipRemainingHandlers();
        SecurityHeaders.HEADERS.forEach(http.res()::setHeader);
        try {
            guard.admit(http);
            table.getOrDefault(http.path(), this::file).handle(http);
        } catch (WebException e) {
            refuse(http, e);
        } catch (InterruptedException _) {
            refuse(http, new WebException(503, "The server is shutting down."));
        } catch (IOException | RuntimeException e) {
            if (e instanceof IOException
                    && (e instanceof EOFException || http.res().isCommitted())) {
                throw e; // the client has gone
            }
            DebugLog.recordFailure(http.method() + " " + http.path(), e);
            refuse(http, new WebException(500, "The server has failed. Its log has the cause."));
        }
    }

    private void file(Context http) throws IOException {
        guard.requireMethod(http, "GET");
        files.send(http);
    }

    private static void refuse(Context http, WebException e) {
        http.status(e.status()).contentType(SecurityHeaders.TEXT).result(e.reason());
    }
}

package turtlelab.node.http;

import io.javalin.http.Context;
import java.util.Map;

/** Plain-text error responses as Go's HTTP server writes them, with a newline and nosniff. */
public final class GoHttpErrors {
    public static final String TYPE = "text/plain; charset=utf-8";

    /** The headers of every error, besides its content type. */
    public static final Map<String, String> ERROR_HEADERS = Map.of("X-Content-Type-Options", "nosniff");

    private GoHttpErrors() {}

    /** {@code 404 page not found}. */
    public static void notFound(Context request) {
        error(request, 404, "404 page not found");
    }

    /** {@code Method Not Allowed}, with an Allow header. */
    public static void methodNotAllowed(Context request, String allowed) {
        request.header("Allow", allowed);
        error(request, 405, "Method Not Allowed");
    }

    /** Any text with any status. */
    public static void error(Context request, int status, String text) {
        ERROR_HEADERS.forEach(request::header);
        request.status(status).contentType(TYPE).result(text + "\n");
    }
}

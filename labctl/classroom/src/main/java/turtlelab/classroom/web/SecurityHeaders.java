package turtlelab.classroom.web;

import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The headers of every response: no foreign or inline content, and no caching or buffering by a
 * proxy.
 */
final class SecurityHeaders {
    static final String TEXT = "text/plain; charset=utf-8";

    static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cache-Control",
            "no-store",
            "X-Accel-Buffering",
            "no");

    private SecurityHeaders() {}

    /** Handles errors that Jetty raises before routing; echoes nothing of the request. */
    static boolean sendError(Response response, Callback done) {
        HEADERS.forEach(response.getHeaders()::put);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, TEXT);
        Content.Sink.write(response, true, HttpStatus.getMessage(response.getStatus()), done);
        return true;
    }
}

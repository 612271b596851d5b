package turtlelab.classroom.web;

import io.javalin.Javalin;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * An HTTP server for one page and its data. It serves the resources of one classroom package:
 * {@code /} is its {@code index.html}, {@code /FOLDER/NAME} its other files, and {@code /web/NAME}
 * the shared ones. Each request has a virtual thread.
 */
public final class PageServer implements AutoCloseable {
    /** An idle connection is closed after this long. */
    public static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    private final WebListener listener;
    private final WebSite site;
    private final WebToken token;
    private final Javalin javalin;

    private PageServer(
            WebListener listener, WebSite site, Duration timeout, WebToken token, Consumer<WebRoutes> table) {
        this.token = token;
        this.listener = listener;
        this.site = site;
        var routes = new WebRoutes(new WebGuard(listener, token, site), new PageFiles(site.pages()));
        table.accept(routes);
        this.javalin = listener.javalin(timeout, site.tls(), routes::register);
    }

    /**
     * Starts listening; port 0 picks a free one.
     *
     * @param folder the last segment of the package that holds the page
     * @throws IOException if it cannot listen; the message names the fix
     */
    public static PageServer start(InetSocketAddress where, String folder, Consumer<WebRoutes> table)
            throws IOException {
        return start(where, WebSite.of(folder), IDLE_TIMEOUT, table);
    }

    /** Listens, with another {@link #IDLE_TIMEOUT}. */
    public static PageServer start(InetSocketAddress where, WebSite site, Duration timeout, Consumer<WebRoutes> table)
            throws IOException {
        return start(where, site, timeout, WebToken.generate(), table);
    }

    /** Listens with a token that the caller keeps across restarts. */
    public static PageServer start(
            InetSocketAddress where, WebSite site, Duration timeout, WebToken token, Consumer<WebRoutes> table)
            throws IOException {
        var listener = WebListener.open(where);
        try {
            var server = new PageServer(listener, site, timeout, token, table);
            server.javalin.start();
            return server;
        } catch (RuntimeException e) {
            listener.channel().close();
            throw e;
        }
    }

    /** What a browser opens, with the token behind {@code #}. */
    public URI address() {
        return URI.create(origin() + "/#token=" + token.text());
    }

    /** Scheme, host and port, without the token. */
    public URI origin() {
        return site.publicUrl().orElse(URI.create(site.scheme() + "://" + listener.authority()));
    }

    @Override
    public void close() {
        javalin.stop();
    }
}

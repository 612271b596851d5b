package turtlelab.classroom.web;

import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.function.Consumer;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * An HTTP server for one page and its data. It serves the resources of one classroom package:
 * {@code /} is its {@code index.html}, {@code /FOLDER/NAME} its other files, and {@code /web/NAME}
 * the shared ones. Each request has a virtual thread.
 */
public final class PageServer implements AutoCloseable {
    /** An idle connection is closed after this long. */
    public static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    private static final int THREADS = 8;

    private final WebListener listener;
    private final WebToken token = WebToken.generate();
    private final Javalin javalin;

    private PageServer(
            WebListener listener, String folder, Duration timeout, Consumer<WebRoutes> table) {
        this.listener = listener;
        this.javalin =
                Javalin.create(
                        config -> {
                            quiet(config);
                            config.jetty.addConnector(
                                    (server, http) -> connect(server, http, timeout));
                            var guard = new WebGuard(listener, token);
                            var routes = new WebRoutes(guard, new PageFiles(folder));
                            table.accept(routes);
                            routes.register(config);
                        });
    }

    /**
     * Starts listening; port 0 picks a free one.
     *
     * @param folder the last segment of the package that holds the page
     * @throws IOException if it cannot listen; the message names the fix
     */
    public static PageServer start(
            InetSocketAddress where, String folder, Consumer<WebRoutes> table) throws IOException {
        return start(where, folder, IDLE_TIMEOUT, table);
    }

    /** Listens, with another {@link #IDLE_TIMEOUT}. */
    public static PageServer start(
            InetSocketAddress where, String folder, Duration timeout, Consumer<WebRoutes> table)
            throws IOException {
        var listener = WebListener.open(where);
        try {
            var server = new PageServer(listener, folder, timeout, table);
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
        return URI.create("http://" + listener.authority());
    }

    @Override
    public void close() {
        javalin.stop();
    }

    private static void quiet(JavalinConfig config) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        config.http.compressionStrategy = CompressionStrategy.NONE;
        // Otherwise Jetty initializes JMX, which takes a quarter of the startup time.
        System.getProperties().putIfAbsent("org.eclipse.jetty.util.referencesPerCacheLine", "16");
        var threads = new QueuedThreadPool(THREADS, 2);
        threads.setName("site");
        threads.setDaemon(true);
        threads.setVirtualThreadsExecutor(
                VirtualThreads.getNamedVirtualThreadsExecutor("site-request-"));
        config.jetty.threadPool = threads;
        config.jetty.modifyServer(
                server ->
                        server.setErrorHandler(
                                (_, response, done) -> SecurityHeaders.sendError(response, done)));
    }

    private ServerConnector connect(Server server, HttpConfiguration http, Duration timeout) {
        http.setSendServerVersion(false);
        var connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
        connector.setIdleTimeout(timeout.toMillis());
        try {
            connector.open(listener.channel());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return connector;
    }
}

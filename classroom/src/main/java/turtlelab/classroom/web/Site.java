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
 * One page with its data, on one port. Its files are the resources of a package of the classroom:
 * {@code /} is that package's {@code index.html}, {@code /FOLDER/NAME} are its other files, and
 * {@code /web/NAME} those that all pages share. Each request has a virtual thread.
 */
public final class Site implements AutoCloseable {
    /** After this long a connection that neither sends nor takes a byte is closed. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final int THREADS = 8;

    private final Door door;
    private final Token token = Token.fresh();
    private final Javalin javalin;

    private Site(Door door, String folder, Duration patience, Consumer<Routes> table) {
        this.door = door;
        this.javalin =
                Javalin.create(
                        config -> {
                            quiet(config);
                            config.jetty.addConnector(
                                    (server, http) -> connect(server, http, patience));
                            var guard = new Guard(door, token);
                            var routes = new Routes(guard, new PageFiles(folder));
                            table.accept(routes);
                            routes.serveIn(config);
                        });
    }

    /**
     * Listens, on any free port if that is 0.
     *
     * @param folder the last name of the package whose resources are the page
     * @throws IOException with a sentence that names the cure, if it cannot listen there
     */
    public static Site start(InetSocketAddress where, String folder, Consumer<Routes> table)
            throws IOException {
        return start(where, folder, PATIENCE, table);
    }

    /** Listens, with another {@link #PATIENCE}. */
    public static Site start(
            InetSocketAddress where, String folder, Duration patience, Consumer<Routes> table)
            throws IOException {
        var door = Door.open(where);
        try {
            var site = new Site(door, folder, patience, table);
            site.javalin.start();
            return site;
        } catch (RuntimeException e) {
            door.channel().close();
            throw e;
        }
    }

    /** What a browser opens, with the token behind {@code #}. */
    public URI address() {
        return URI.create(origin() + "/#token=" + token.text());
    }

    /** Scheme, host and port, without the token. */
    public URI origin() {
        return URI.create("http://" + door.authority());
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
        // Jetty would ask the management beans, and to set those up is a quarter of the start.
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
                                (_, response, done) -> Policy.answerError(response, done)));
    }

    private ServerConnector connect(Server server, HttpConfiguration http, Duration patience) {
        http.setSendServerVersion(false);
        var connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
        connector.setIdleTimeout(patience.toMillis());
        try {
            connector.open(door.channel());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return connector;
    }
}

package turtlelab.node.listener.http;

import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import turtlelab.node.tls.AcceptedConnection;

/** A Javalin server without banners or a listening socket. */
public final class JavalinServer implements AutoCloseable {
    private static final String REFERENCES_IN_LINE = "org.eclipse.jetty.util.referencesPerCacheLine";
    private static final int IDLE_MILLIS = 60_000;
    private static final int THREADS = 24;

    /** A redirect repeats the path. Jetty allocates this much for any headers above 8 KiB. */
    private static final int MAX_RESPONSE_HEADER_BYTES = 64 * 1024;

    private final String name;
    private final Javalin javalin;
    private @Nullable HandoffConnector connector;

    private JavalinServer(String name, RequestThreads threads, Consumer<JavalinConfig> routes) {
        this.name = name;
        this.javalin = Javalin.create(config -> {
            configure(config, threads);
            routes.accept(config);
        });
    }

    /**
     * Starts a server, which takes about 100 ms, or seconds on a cold JVM.
     *
     * @param name the thread name prefix
     */
    public static JavalinServer start(String name, RequestThreads threads, Consumer<JavalinConfig> routes) {
        var server = new JavalinServer(name, threads, routes);
        server.javalin.start();
        return server;
    }

    /** Takes a connection in non-blocking mode, with what was read of it. */
    public void accept(AcceptedConnection connection) throws IOException {
        Objects.requireNonNull(connector, "started").adopt(connection);
    }

    /** Stops the server and closes its connections. */
    @Override
    public void close() {
        javalin.stop();
    }

    private void configure(JavalinConfig config, RequestThreads kind) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        avoidManagementBeans();
        config.http.compressionStrategy = CompressionStrategy.NONE;
        var threads = new QueuedThreadPool(THREADS, 2);
        threads.setName(name + "-http");
        if (kind == RequestThreads.VIRTUAL) {
            threads.setVirtualThreadsExecutor(VirtualThreads.getNamedVirtualThreadsExecutor(name + "-request-"));
        }
        config.jetty.threadPool = threads;
        config.jetty.modifyServer(server -> server.setErrorHandler(new PlainErrorHandler()));
        config.jetty.modifyServletContextHandler(context -> {
            context.getServletHandler().setDecodeAmbiguousURIs(true);
            context.setSessionHandler(new NoOpSessionHandler());
        });
        config.jetty.addConnector(this::connect);
    }

    /**
     * Jetty would ask the JVM's management beans how many references a cache line holds, for the
     * layout of one queue. Nothing else needs those beans, and to set them up is a tenth of a
     * start.
     */
    private static void avoidManagementBeans() {
        System.getProperties().putIfAbsent(REFERENCES_IN_LINE, "16");
    }

    private HandoffConnector connect(Server server, HttpConfiguration settings) {
        settings.setSendServerVersion(false);
        settings.setSendDateHeader(true);
        settings.setHeaderCacheSize(0); // The cache takes 100 kB for each connection that is used twice.
        settings.setUriCompliance(UriCompliance.UNSAFE);
        settings.setMaxResponseHeaderSize(MAX_RESPONSE_HEADER_BYTES);
        settings.addCustomizer(new GoHttpCompatibility());
        var made = new HandoffConnector(server, settings);
        made.setIdleTimeout(IDLE_MILLIS);
        connector = made;
        return made;
    }
}

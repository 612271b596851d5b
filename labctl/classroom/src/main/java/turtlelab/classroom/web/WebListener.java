package turtlelab.classroom.web;

import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * A listening socket and the host names that it accepts.
 *
 * @param hosts the first is the one that is printed
 * @param local whether only this machine can reach it
 */
public record WebListener(ServerSocketChannel channel, List<String> hosts, int port, boolean local) {
    private static final int THREADS = 8;
    private static final int BACKLOG = 256;
    private static final Set<Integer> DEFAULT_PORTS = Set.of(80, 443);

    public static WebListener open(InetSocketAddress where) throws IOException {
        if (where.isUnresolved()) {
            throw new BindException(where.getHostString() + " is not known: name an address of this machine");
        }
        var hosts = hosts(where);
        var channel = where.getAddress() instanceof Inet4Address
                ? ServerSocketChannel.open(StandardProtocolFamily.INET)
                : ServerSocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(where, BACKLOG);
        } catch (IOException e) {
            channel.close();
            throw new IOException(bindError(where, e), e);
        }
        int port = channel.socket().getLocalPort();
        return new WebListener(channel, hosts, port, where.getAddress().isLoopbackAddress());
    }

    String authority() {
        return hosts.getFirst() + ":" + port;
    }

    /** Whether this {@code Host} header is accepted. */
    boolean acceptsHost(String authority) {
        var name = authority.toLowerCase(Locale.ROOT);
        return hosts.stream().anyMatch(host -> name.equals(host + ":" + port))
                || (DEFAULT_PORTS.contains(port) && hosts.contains(name));
    }

    private static String bindError(InetSocketAddress where, IOException cause) throws IOException {
        var address = where.getAddress();
        var ours = address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || NetworkInterface.getByInetAddress(address) != null;
        if (!ours) {
            return where.getHostString() + " is not an address of this machine: name one that is";
        }
        return "port %d of %s is taken or not allowed (%s): choose another with --port"
                .formatted(where.getPort(), where.getHostString(), cause.getMessage());
    }

    private static List<String> hosts(InetSocketAddress where) throws IOException {
        var address = where.getAddress();
        var hosts = new ArrayList<String>();
        if (address.isAnyLocalAddress()) {
            hosts.addAll(ofThisMachine());
        } else if (address.isLoopbackAddress() || where.getHostString().contains(":")) {
            hosts.add(literal(address));
        } else {
            hosts.add(where.getHostString().toLowerCase(Locale.ROOT));
            hosts.add(literal(address));
        }
        hosts.add("localhost");
        return List.copyOf(hosts);
    }

    /** Those that other machines reach come first. */
    private static List<String> ofThisMachine() throws IOException {
        var all = new ArrayList<String>();
        for (var nic : NetworkInterface.networkInterfaces().toList()) {
            if (nic.isUp() && !nic.isLoopback()) {
                nic.inetAddresses()
                        .filter(Inet4Address.class::isInstance)
                        .forEach(address -> all.addFirst(literal(address)));
            }
        }
        all.add("127.0.0.1");
        return all;
    }

    /** As a browser writes it: of IPv6 the longest run of zeros is left out. */
    private static String literal(InetAddress address) {
        var text = address.getHostAddress();
        if (address instanceof Inet4Address) {
            return text;
        }
        var groups = ":" + text.replaceFirst("%.*", "") + ":";
        for (int zeros = 7; zeros > 1 && !groups.contains("::"); zeros--) {
            groups = groups.replaceFirst(":" + "0:".repeat(zeros), "::");
        }
        return "[" + groups.replaceAll("^:(?!:)|(?<!:):$", "") + "]";
    }

    /** A server for this socket, not yet started. Each request has a virtual thread. */
    public Javalin javalin(Duration idleTimeout, Consumer<JavalinConfig> routes) {
        return javalin(idleTimeout, Optional.empty(), routes);
    }

    Javalin javalin(Duration idleTimeout, Optional<SSLContext> tls, Consumer<JavalinConfig> routes) {
        return Javalin.create(config -> {
            quiet(config);
            config.jetty.addConnector((server, http) -> connect(server, http, idleTimeout, tls));
            routes.accept(config);
        });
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
        threads.setVirtualThreadsExecutor(VirtualThreads.getNamedVirtualThreadsExecutor("site-request-"));
        config.jetty.threadPool = threads;
        config.jetty.modifyServer(
                server -> server.setErrorHandler((_, response, done) -> SecurityHeaders.sendError(response, done)));
    }

    private ServerConnector connect(Server server, HttpConfiguration http, Duration timeout, Optional<SSLContext> tls) {
        http.setSendServerVersion(false);
        var layers = new ArrayList<ConnectionFactory>(List.of(new HttpConnectionFactory(http)));
        if (tls.isPresent()) {
            var context = new SslContextFactory.Server();
            context.setSslContext(tls.get());
            http.addCustomizer(new SecureRequestCustomizer(false)); // WebGuard checks the host
            layers.addFirst(new SslConnectionFactory(context, "http/1.1"));
        }
        var connector = new ServerConnector(server, 1, 1, layers.toArray(ConnectionFactory[]::new));
        connector.setIdleTimeout(timeout.toMillis());
        try {
            connector.open(channel);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return connector;
    }
}

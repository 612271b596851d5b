package turtlelab.labctl.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;

/**
 * The HTTP server of the discovery service. It can be made slow, failing or stale to test how nodes
 * react. Each request runs on its own virtual thread.
 */
public final class DiscoveryServer implements AutoCloseable {
    private static final int BACKLOG = 256;

    private final HttpServer server;
    private final ExecutorService threads;
    private final String url;

    private DiscoveryServer(HttpServer server, ExecutorService threads, String url) {
        this.server = server;
        this.threads = threads;
        this.url = url;
    }

    /**
     * The faults to inject.
     *
     * @param delay added before every response
     * @param failEvery every nth request fails with status 500; 0 for none
     */
    public record Faults(Duration delay, int failEvery) {
        public static final Faults NONE = new Faults(Duration.ZERO, 0);
    }

    /**
     * Starts the server.
     *
     * @param advertised base URL of new tokens; empty for the listen address
     */
    public static DiscoveryServer open(
            InetSocketAddress address,
            String advertised,
            DiscoveryTokenStore tokens,
            Faults faults,
            Clock time) {
        HttpServer server;
        try {
            server = HttpServer.create(address, BACKLOG);
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "cannot listen on %s:%d (%s): choose another address with --listen"
                            .formatted(address.getHostString(), address.getPort(), e.getMessage()),
                    e);
        }
        var bound = server.getAddress();
        var host = address.getHostString();
        var url =
                advertised.isEmpty()
                        ? "http://%s:%d"
                                .formatted(
                                        host.contains(":") ? "[" + host + "]" : host,
                                        bound.getPort())
                        : advertised.replaceAll("/+$", "");
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        server.setExecutor(threads);
        var routes = new DiscoveryServiceRoutes(tokens, url);
        var number = new AtomicLong();
        server.createContext(
                "/", exchange -> serve(exchange, routes, faults, number.incrementAndGet(), time));
        server.start();
        return new DiscoveryServer(server, threads, url);
    }

    /** The base URL of tokens. */
    public String url() {
        return url;
    }

    private static void serve(
            HttpExchange exchange,
            DiscoveryServiceRoutes routes,
            Faults faults,
            long number,
            Clock time)
            throws IOException {
        try (exchange) {
            if (faults.delay().isPositive()) {
                time.pause(faults.delay());
            }
            var answer =
                    faults.failEvery() > 0 && number % faults.failEvery() == 0
                            ? DiscoveryServiceRoutes.Response.text(500, "injected failure\n")
                            : routes.handle(exchange);
            send(exchange, answer);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // The server is shutting down; drop the connection.
        }
    }

    private static void send(HttpExchange exchange, DiscoveryServiceRoutes.Response answer)
            throws IOException {
        var headers = exchange.getResponseHeaders();
        headers.set("Content-Type", answer.type());
        headers.set("X-Etcd-Index", String.valueOf(answer.index()));
        var body = answer.body().getBytes(UTF_8);
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(
                answer.status(), isHead || body.length == 0 ? -1 : body.length);
        if (!isHead && body.length > 0) {
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}

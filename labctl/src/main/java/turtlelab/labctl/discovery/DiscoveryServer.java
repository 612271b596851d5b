package turtlelab.labctl.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.Javalin;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.classroom.web.WebListener;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;

/**
 * The HTTP server of the discovery service. It can be made slow, failing or stale to test how nodes
 * react. Each request runs on its own virtual thread.
 */
public final class DiscoveryServer implements AutoCloseable {

    /** Longer than a long poll. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    private final Javalin server;

    private final String url;

    private DiscoveryServer(Javalin server, String url) {
        this.server = server;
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
            InetSocketAddress address, String advertised, DiscoveryTokenStore tokens, Faults faults, Clock time) {
        WebListener listener;
        try {
            listener = WebListener.open(address);
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "cannot listen on %s:%d (%s): choose another address with --listen"
                            .formatted(
                                    address.getHostString(),
                                    address.getPort(),
                                    Objects.requireNonNullElse(e.getCause(), e).getMessage()),
                    e);
        }

        var host = address.getHostString();
        var url = advertised.isEmpty()
                ? "http://%s:%d".formatted(host.contains(":") ? "[" + host + "]" : host, listener.port())
                : advertised.replaceAll("/+$", "");
        var routes = new DiscoveryServiceRoutes(tokens, url);
        var number = new AtomicLong();
        Handler handler = exchange -> {
            serve(exchange, routes, faults, number.incrementAndGet(), time);
            exchange.skipRemainingHandlers();
        };
        var server = listener.javalin(IDLE_TIMEOUT, config -> config.routes.before(handler));
        return new DiscoveryServer(server.start(), url);
    }

    /** The base URL of tokens. */
    public String url() {
        return url;
    }

    private static void serve(Context exchange, DiscoveryServiceRoutes routes, Faults faults, long number, Clock time)
            throws IOException {
        try {
            if (faults.delay().isPositive()) {
                time.pause(faults.delay());
            }
            var answer = faults.failEvery() > 0 && number % faults.failEvery() == 0
                    ? DiscoveryServiceRoutes.Response.text(500, "injected failure\n")
                    : routes.handle(exchange);
            exchange.status(answer.status())
                    .contentType(answer.type())
                    .header("X-Etcd-Index", String.valueOf(answer.index()))
                    .result(answer.body().getBytes(UTF_8));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // The server is shutting down; drop the connection.
        }
    }

    @Override
    public void close() {
        server.stop();
    }
}

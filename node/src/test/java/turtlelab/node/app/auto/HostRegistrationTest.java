package turtlelab.node.app.auto;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Json;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.membership.auto.AutoClusterKeys;

class HostRegistrationTest {
    private final List<String> puts = new CopyOnWriteArrayList<>();
    private volatile boolean leaseAlive = true;
    private volatile boolean txnFails;

    /** How many of the next transactions find the name's key, which no read finds afterwards. */
    private final AtomicInteger conflicts = new AtomicInteger();

    private HttpServer server;
    private RemoteKeySpace keys;
    private HostRegistration host;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        var urls = List.of("http://127.0.0.1:" + server.getAddress().getPort());
        var timeout = Duration.ofSeconds(30);
        keys = new RemoteKeySpace(new GatewayCluster(urls, timeout));
        var config = new HostConfig(
                "h1", Path.of(""), new HostConfig.Addresses(urls, urls), urls, 3, true, "", timeout, null);
        host = new HostRegistration(config, "id");
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void aHostVolunteersAgainAfterItsLeaseExpiredAndTheFirstAttemptFailed() throws Exception {
        host.register(keys, true);
        leaseAlive = false;
        host.keepAlive(keys);
        txnFails = true;
        assertThatThrownBy(() -> host.register(keys, true)).isInstanceOf(GatewayException.class);
        leaseAlive = true;
        txnFails = false;
        puts.clear();

        host.register(keys, true);

        assertThat(puts).contains(AutoClusterKeys.NAME + "h1", AutoClusterKeys.VOLUNTEER + "h1");
    }

    @Test
    void aRestartedHostGetsItsNameIfItsOldLeaseExpiresDuringTheClaim() throws Exception {
        conflicts.set(1);

        host.register(keys, true);

        assertThat(puts).contains(AutoClusterKeys.NAME + "h1", AutoClusterKeys.VOLUNTEER + "h1");
    }

    @Test
    void aNameThatKeepsComingAndGoingIsNotReportedAsTaken() {
        conflicts.set(Integer.MAX_VALUE);

        assertThatThrownBy(() -> host.register(keys, true)).isInstanceOf(IOException.class);
        assertThat(puts).isEmpty();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            var request = Json.read(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            if (path.endsWith("/put")) {
                puts.add(new String(
                        Base64.getDecoder().decode(request.path("key").asText()), UTF_8));
            }
            boolean succeeded = !path.endsWith("/txn") || conflicts.getAndDecrement() <= 0;
            var response = Map.of("ID", 1, "succeeded", succeeded, "result", Map.of("TTL", leaseAlive ? 30 : 0));
            exchange.sendResponseHeaders(txnFails && path.endsWith("/txn") ? 503 : 200, 0);
            exchange.getResponseBody().write(Json.write(response).getBytes(UTF_8));
        }
    }
}

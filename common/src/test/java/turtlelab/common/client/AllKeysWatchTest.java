package turtlelab.common.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;

class AllKeysWatchTest {
    @Test
    void aWatchWithoutChangesEndsAtItsIdleTimeout() throws Exception {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v3/watch", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"result\":{\"created\":true}}\n".getBytes(UTF_8));
            exchange.getResponseBody().flush();
        });
        server.start();
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        var node = new GatewayCluster(List.of(url), TestTimeouts.ofSeconds(30));

        try (var watch = new AllKeysWatch(node, 1, Duration.ofMillis(50))) {
            assertThatThrownBy(() -> {
                        watch.next();
                        watch.next();
                    })
                    .isInstanceOf(SocketTimeoutException.class);
        } finally {
            server.stop(0);
        }
    }
}

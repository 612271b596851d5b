package turtlelab.common.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;

/** Tests that a membership change is sent only once, even if its response is lost. */
class MemberChangeDeliveryTest {
    private final AtomicInteger calls = new AtomicInteger();
    private HttpServer member;

    @AfterEach
    void tearDown() {
        member.stop(0);
    }

    @Test
    void aChangeIsNotSentAgainWhenItsConnectionBreaks() throws IOException {
        var cluster = cluster(HttpExchange::close);
        assertThatIOException().isThrownBy(() -> cluster.remove(7));
        assertThat(calls).hasValue(1);
    }

    @Test
    void aChangeWithoutCredentialsFailsWithTheServersMessage() throws IOException {
        var text = "{\"message\":\"etcdserver: invalid auth token\"}".getBytes(UTF_8);
        var cluster = cluster(exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(401, text.length);
                exchange.getResponseBody().write(text);
            }
        });
        assertThatThrownBy(() -> cluster.remove(7))
                .isInstanceOf(GatewayException.class)
                .hasMessage("etcdserver: invalid auth token");
    }

    private GatewayCluster cluster(HttpHandler handler) throws IOException {
        member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            calls.incrementAndGet();
            handler.handle(exchange);
        });
        member.start();
        var url = "http://127.0.0.1:" + member.getAddress().getPort();
        return new GatewayCluster(List.of(url), TestTimeouts.ofSeconds(20));
    }
}

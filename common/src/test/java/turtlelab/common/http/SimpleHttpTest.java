package turtlelab.common.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.http.SimpleHttp.Request;
import turtlelab.common.tls.Tls;

class SimpleHttpTest {
    private final List<Integer> clientPorts = new CopyOnWriteArrayList<>();
    private final SimpleHttp http = SimpleHttp.forMembers(Tls.NONE, TestTimeouts.ofSeconds(30));
    private HttpServer server;
    private String url;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            clientPorts.add(exchange.getRemoteAddress().getPort());
            var body = exchange.getRequestBody().readAllBytes();
            var path = exchange.getRequestURI().getPath();
            if (path.equals("/drop")) {
                throw new IOException("closes the connection");
            }
            exchange.sendResponseHeaders(401, 0);
            exchange.getResponseBody().write(body);
            exchange.getResponseBody().flush();
            if (!path.equals("/stream")) {
                exchange.close();
            }
        });
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void errorsKeepTheirBodyAndTheirConnection() throws IOException {
        for (var body : List.of("é", "x".repeat(1 << 20))) {
            assertThat(http.send(Request.postJson(url, body).repeatable(false)))
                    .isEqualTo(new SimpleHttp.Reply(401, body, ""));
        }
        assertThat(clientPorts).hasSize(2).containsOnly(clientPorts.getFirst());
    }

    @ParameterizedTest
    @CsvSource({"false,2", "true,3"})
    void onlyARepeatableRequestIsResentAfterAReusedConnectionBreaks(boolean repeatable, int requests)
            throws IOException {
        http.send(Request.get(url));

        assertThatThrownBy(() -> http.send(Request.postJson(url + "/drop", "{}").repeatable(repeatable)))
                .isInstanceOf(IOException.class);
        assertThat(clientPorts).hasSize(requests);
    }

    @Test
    void anOversizedResponseIsAnErrorAndNotTruncated() {
        assertThatThrownBy(() -> SimpleHttp.send(Request.postJson(url, "x".repeat(5 << 20)), http.timeout()))
                .hasMessage("the response is larger than 4 MiB");
    }

    @Test
    void anInterruptEndsTheWaitForAStream() throws IOException {
        try (var body = http.stream(Request.postJson(url + "/stream", "ab"))) {
            assertThat(body.readNBytes(2)).asString().isEqualTo("ab");
            Thread.currentThread().interrupt();

            assertThatThrownBy(body::readAllBytes).isInstanceOf(InterruptedIOException.class);
        } finally {
            Thread.interrupted();
        }
    }
}

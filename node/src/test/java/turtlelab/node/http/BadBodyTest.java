package turtlelab.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.grpc.RequestLimits;

/** Tests malformed request bodies, and bodies that compete for memory. */
class BadBodyTest {
    private static final String HEAD = "POST /v3/kv/put HTTP/1.1\r\nHost: test\r\n";

    /** One body of the maximum size uses the whole budget. */
    private static final int BUDGET_BYTES = 1 << 20;

    private TestPort port;

    @BeforeEach
    void open() throws Exception {
        port = new TestPort(new RequestLimits(128, 1_572_864, BUDGET_BYTES, BUDGET_BYTES, Duration.ofSeconds(1)));
    }

    @AfterEach
    void close() throws Exception {
        port.close();
    }

    @Test
    void aBrokenChunkIsNoSuccess() throws Exception {
        try (var client = client(HEAD + "Transfer-Encoding: chunked\r\n\r\nZZZ\r\n{")) {
            assertThat(statusLine(client)).contains(" 400 ");
        }
    }

    @Test
    void aBodyThatEndsTooEarlyIsNoSuccess() throws Exception {
        try (var client = client(HEAD + "Content-Length: 100\r\n\r\n{")) {
            client.shutdownOutput();
            assertThat(statusLine(client)).doesNotContain(" 200 ");
        }
    }

    @Test
    void unfinishedLargeBodiesNeverHinderSmallRequests() throws Exception {
        var clients = new ArrayList<Socket>();
        try {
            for (int i = 0; i < 200; i++) {
                clients.add(client(HEAD + "Content-Length: 1073741824\r\n\r\n{"));
            }
            var answer = TestHttpResponse.of("POST", port.url() + "/v3/kv/put", "{\"key\":\"YQ==\"}");
            assertThat(answer.status()).isEqualTo(200);
        } finally {
            for (var client : clients) {
                client.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Transfer-Encoding: chunked", "Content-Length: 2000000"})
    void anUnfinishedBodyHindersNoLargeRequest(String framing) throws Exception {
        try (var unfinished = client(HEAD + "Expect: 100-continue\r\n" + framing + "\r\n\r\n")) {
            assertThat(statusLine(unfinished)).as("the node reads the body").contains(" 100 ");

            assertThat(putValueOf(100_000)).isEqualTo(200);
        }
    }

    @Test
    void aBodyThatStallsBeyondTheMemoryForBodiesIsRefused() throws Exception {
        try (var stalled = client(HEAD + "Content-Length: 2000000\r\n\r\n" + " ".repeat(BUDGET_BYTES + 100_000))) {
            assertThat(statusLine(stalled)).contains(" 429 ");

            assertThat(putValueOf(BUDGET_BYTES + 100_000)).isEqualTo(200);
        }
    }

    private int putValueOf(int characters) throws Exception {
        var put = "{\"key\":\"YQ==\",\"value\":\"" + "A".repeat(characters) + "\"}";
        return TestHttpResponse.of("POST", port.url() + "/v3/kv/put", put).status();
    }

    private Socket client(String request) throws IOException {
        var socket = new Socket(port.address().getAddress(), port.address().getPort());
        socket.setSoTimeout(TestTimeouts.millis(15_000));
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String statusLine(Socket client) throws IOException {
        var line = new StringBuilder();
        int next = client.getInputStream().read();
        while (next >= 0 && next != '\r') {
            line.append((char) next);
            next = client.getInputStream().read();
        }
        return line.toString();
    }
}

package turtlelab.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.grpc.RequestLimits;

/** Tests malformed and late request bodies, and bodies that compete for memory. */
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

    /** A client that is not told would send its next request into the closed connection. */
    @ParameterizedTest
    @ValueSource(strings = {"POST /v3/none", "POST /v3/watch", "POST /v3/lock/lock"})
    void aResponseBeforeTheBodyAnnouncesTheEndOfTheConnection(String methodAndPath) throws Exception {
        for (var framing : List.of("Content-Length: 2", "Transfer-Encoding: chunked")) {
            var head = methodAndPath + " HTTP/1.1\r\nHost: test\r\nGrpc-Timeout: x\r\n" + framing + "\r\n\r\n";
            try (var client = client(head)) {
                assertThat(headLines(client)).as(framing).contains("Connection: close");
            }
        }
    }

    /** The rest of the body would reset a closed connection, and the client would lose the response. */
    @ParameterizedTest
    @ValueSource(strings = {"GET /version", "GET /metrics", "POST /metrics", "DELETE /v2/keys/a", "GET /v2/keys/a"})
    void anIgnoredBodyIsAwaitedAndKeepsTheConnection(String methodAndPath) throws Exception {
        var head = methodAndPath + " HTTP/1.1\r\nHost: test\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n";
        try (var client = client(head)) {
            assertThat(headLines(client)).as("the node reads the body").contains("HTTP/1.1 100 Continue");

            client.getOutputStream().write(new byte[2]);

            assertThat(headLines(client)).isNotEmpty().doesNotContain("Connection: close");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 300000\r\n\r\n", "Transfer-Encoding: chunked\r\n\r\nZZZ\r\n"})
    void anIgnoredBodyThatIsLongOrBrokenEndsTheConnection(String framing) throws Exception {
        try (var client = client("GET /version HTTP/1.1\r\nHost: test\r\n" + framing)) {
            assertThat(headLines(client)).contains("HTTP/1.1 200 OK", "Connection: close");
        }
    }

    @Test
    void aStreamThatIsRefusedInTheMiddleOfItsBodyAnnouncesTheEndOfTheConnection() throws Exception {
        try (var client = client("POST /v3/watch HTTP/1.1\r\nHost: test\r\nContent-Length: 100\r\n\r\n{]")) {
            assertThat(headLines(client)).contains("Connection: close");
        }
    }

    @Test
    void aStreamWithAnOpenBodyKeepsItsConnectionAndItsChunks() throws Exception {
        var create = "{\"create_request\":{\"key\":\"YQ==\"}}";
        var request = "POST /v3/watch HTTP/1.1\r\nHost: test\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n";
        try (var client = client(request.formatted(create.length(), create))) {
            assertThat(headLines(client)).contains("Transfer-Encoding: chunked").doesNotContain("Connection: close");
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
        return String.valueOf(reader(client).readLine());
    }

    private static List<String> headLines(Socket client) throws IOException {
        return reader(client).lines().takeWhile(line -> !line.isEmpty()).toList();
    }

    private static BufferedReader reader(Socket client) throws IOException {
        return new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
    }
}

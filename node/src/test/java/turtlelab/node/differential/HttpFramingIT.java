package turtlelab.node.differential;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.TestTimeouts;

/** Tests the framing of HTTP/1 responses, which lenient clients hide. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpFramingIT {
    private static final int TIMEOUT_MILLIS = TestTimeouts.millis(10_000);
    private static final String CAMPAIGN = "{\"name\":\"cG9uZA==\",\"value\":\"bmV3dA==\"}";

    private OracleServer server;
    private ScriptHttpClient http;

    OracleServer start(Path folder) throws Exception {
        return OracleServer.startNode(folder);
    }

    @BeforeAll
    void open(@TempDir Path folder) throws Exception {
        server = start(folder);
        http = new ScriptHttpClient(server.url());
    }

    @AfterAll
    void close() throws Exception {
        if (server != null) {
            http.close();
            server.close();
        }
    }

    @Test
    void eachEventOfAWatchComesWithTheEndOfItsChunk() throws Exception {
        try (var stream = request("POST /v3/watch", "{\"create_request\":{\"key\":\"YQ==\"}}")) {
            head(stream);
            assertThat(event(stream)).contains("\"created\":true");
            for (var value : new String[] {"bmV3dA==", "YWFh".repeat(100_000), "ZWZ0"}) {
                http.send("POST", "/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"" + value + "\"}");
                var chunk = chunk(stream);
                assertThat(chunk.strip()).as("one chunk").contains(value).endsWith("}]}}");
                if (!chunk.endsWith("\n")) { // etcd sends the chunk end of a large event separately
                    assertThat(chunk(stream)).isEqualTo("\n");
                }
            }
        }
    }

    @Test
    void theLeaderOfAnElectionComesWithTheEndOfItsChunk() throws Exception {
        http.send("POST", "/v3/election/campaign", CAMPAIGN);
        try (var stream = request("POST /v3/election/observe", "{\"name\":\"cG9uZA==\"}")) {
            head(stream);
            assertThat(event(stream)).contains("bmV3dA==");
        }
    }

    @Test
    void eachEventOfAV2StreamComesWithTheEndOfItsChunk() throws Exception {
        try (var stream = request("GET /v2/keys/pond?wait=true&stream=true", "")) {
            head(stream);
            for (var value : new String[] {"newt", "eft"}) {
                http.send("PUT", "/v2/keys/pond?value=" + value, "");
                assertThat(event(stream)).contains(value);
            }
        }
    }

    @Test
    void aConnectionServesTheNextRequestAfterTheLastChunk() throws Exception {
        try (var connection = request("GET /v2/keys/reed?wait=true", "")) {
            for (var value : new String[] {"newt", "eft"}) {
                assertThat(head(connection)).startsWith("HTTP/1.1 200 OK");
                http.send("PUT", "/v2/keys/reed?value=" + value, "");
                assertThat(event(connection)).contains(value);
                assertThat(chunk(connection)).isEmpty();
                send(connection, "GET /v2/keys/reed?wait=true HTTP/1.1\r\nHost: a\r\n\r\n");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/version", "/health", "/v2/keys/", "/v2/keys/none?wait=true"})
    void aRequestInHttp10IsAnsweredInHttp10(String path) throws Exception {
        try (var connection = connect("GET " + path + " HTTP/1.0\r\n\r\n")) {
            assertThat(head(connection)).startsWith("HTTP/1.0 200 OK").doesNotContain("chunked");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/version", "/health", "/v2/keys/a", "/v2/members", "/v3/kv/put"})
    void anUnknownMethodIsNotAllowed(String path) throws Exception {
        for (var method : new String[] {"QUERY", "TRACE", "PROPFIND", "get"}) {
            try (var connection = request(method + " " + path, "")) {
                assertThat(head(connection))
                        .as(method)
                        .startsWith("HTTP/1.1 405 Method Not Allowed")
                        .contains("Content-Type: text/plain; charset=utf-8\r\n");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {9_000, 500_000})
    void longHeadersAreAccepted(int length) throws Exception {
        var cookie = "Cookie: " + "a".repeat(length);
        for (var path : new String[] {"/health", "/version", "/v2/keys/"}) {
            var request = "GET %s HTTP/1.1\r\nHost: a\r\n%s\r\n\r\n".formatted(path, cookie);
            try (var connection = connect(request)) {
                assertThat(head(connection)).startsWith("HTTP/1.1 200");
            }
        }
    }

    /** Not as the first request of a connection: etcd would close it. */
    @Test
    void aLongPathIsRedirectedToItsCleanForm() throws Exception {
        var name = "a".repeat(30_000);
        try (var connection = request("OPTIONS /", "")) {
            head(connection);
            send(connection, "PUT /v2/keys//" + name + " HTTP/1.1\r\nHost: a\r\n\r\n");
            assertThat(head(connection)).startsWith("HTTP/1.1 301").contains("/v2/keys/" + name);
        }
    }

    private Socket request(String methodAndPath, String body) throws IOException {
        var request = "%s HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n%s";
        return connect(request.formatted(methodAndPath, body.length(), body));
    }

    private Socket connect(String request) throws IOException {
        var socket = new Socket(server.address().getAddress(), server.address().getPort());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        send(socket, request);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    private static String head(Socket socket) throws IOException {
        return upTo("\r\n\r\n", socket);
    }

    /** A line of JSON, in however many chunks. */
    private static String event(Socket socket) throws IOException {
        var event = chunk(socket);
        while (!event.endsWith("\n")) {
            event += chunk(socket);
        }
        return event;
    }

    /** As Python's urllib3: a chunk counts when its line end has come. */
    private static String chunk(Socket socket) throws IOException {
        int size = Integer.parseInt(upTo("\r\n", socket).strip(), 16);
        var data = new String(socket.getInputStream().readNBytes(size), ISO_8859_1);
        assertThat(upTo("\r\n", socket)).isEqualTo("\r\n");
        return data;
    }

    private static String upTo(String end, Socket socket) throws IOException {
        var text = new StringBuilder();
        while (text.indexOf(end, text.length() - end.length()) < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("a byte behind %.200s", text).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }
}

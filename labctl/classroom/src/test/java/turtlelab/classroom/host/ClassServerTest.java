package turtlelab.classroom.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.page.ViewBackend;
import turtlelab.classroom.page.ViewBackends;
import turtlelab.classroom.web.WebException;

/** Tests of what a hosted class's server admits. */
class ClassServerTest {
    private static final String PUBLIC = "https://class.example";

    private final Map<String, ViewBackend> backends = new ConcurrentHashMap<>();
    private final HttpClient client = HttpClient.newHttpClient();
    private ClassServer server;
    private String origin;

    @BeforeEach
    void start() throws IOException {
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            port = free.getLocalPort();
        }
        origin = "http://127.0.0.1:" + port;
        server = new ClassServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Optional.empty(),
                Optional.of(URI.create(PUBLIC)),
                "K7M-2QX",
                new SeatDirectory() {
                    @Override
                    public String join(String name) {
                        backends.put(name, ViewBackends.simple());
                        return name;
                    }

                    @Override
                    public ViewBackend open(String token) {
                        return Optional.ofNullable(backends.get(token))
                                .orElseThrow(() -> new WebException(401, "No seat."));
                    }
                });
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        server.close();
    }

    private HttpResponse<String> post(String from, String token, String path, String json) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create(origin + path))
                        .headers("Origin", from, "Authorization", "Bearer " + token, "Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private int join(String from, String code, String name) throws Exception {
        return post(from, "none", "/join", "{'code':'%s','name':'%s'}".formatted(code, name))
                .statusCode();
    }

    @Test
    void aTokenOpensOnlyItsOwnSeat() throws Exception {
        assertThat(List.of(join(origin, "K7M-2QX", "Ada"), join(origin, "k7m2qx", "Bo")))
                .containsOnly(200);
        post(origin, "Ada", "/console/run", "{'line':'secret'}");

        assertThat(post(origin, "Ada", "/console/poll", "{}").body()).contains("secret");
        assertThat(post(origin, "Bo", "/console/poll", "{}").body())
                .contains("lines")
                .doesNotContain("secret");
        assertThat(post(origin, "Eve", "/console/poll", "{}").statusCode()).isEqualTo(401);
        var events = HttpRequest.newBuilder(URI.create(origin + "/events")).build();
        assertThat(client.send(events, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isEqualTo(401);
    }

    @Test
    void behindAProxyOnlyThePublicPageMayJoin() throws Exception {
        assertThat(server.link()).isEqualTo(PUBLIC + "/#code=K7M-2QX");
        assertThat(join(PUBLIC, "K7M-2QX", "Ada")).isEqualTo(200);
        assertThat(join("https://other.example", "K7M-2QX", "Eve")).isEqualTo(403);
        assertThat(backends).containsOnlyKeys("Ada");
    }

    @Test
    void wrongCodesTakeNoSeatAndAreLimited() throws Exception {
        assertThat(join(origin, "K7M-2QX", "")).isEqualTo(400);
        var statuses = new ArrayList<Integer>();
        for (int i = 0; i < 15; i++) {
            statuses.add(join(origin, "AAA-AAA", "Eve"));
        }

        assertThat(statuses).startsWith(403).contains(429);
        assertThat(backends).isEmpty();
    }
}

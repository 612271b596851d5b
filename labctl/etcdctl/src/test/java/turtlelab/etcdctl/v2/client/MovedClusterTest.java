package turtlelab.etcdctl.v2.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.tls.Tls;
import turtlelab.etcdctl.client.EndpointResolver;
import turtlelab.etcdctl.http.HttpTransport;
import turtlelab.etcdctl.http.V2HttpRequest;

/** Endpoint resolution when no known member responds to a v2 command. */
class MovedClusterTest {
    private static final String GONE = "http://127.0.0.1:1";

    private final AtomicInteger lookups = new AtomicInteger();
    private HttpServer member;
    private String url = "";

    @BeforeEach
    void open() throws IOException {
        member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        url = "http://127.0.0.1:" + member.getAddress().getPort();
        member.createContext("/", exchange -> {
            var body = "{\"members\":[]}".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        member.start();
    }

    @AfterEach
    void close() {
        member.stop(0);
    }

    private V2ClusterClient cluster(List<String> known, List<String> resolved) {
        var httpTransport = new HttpTransport(TestTimeouts.ofSeconds(30), Optional.empty(), Tls.NONE);
        var resolver = new EndpointResolver(known, () -> {
            lookups.incrementAndGet();
            return resolved;
        });
        return new V2ClusterClient(httpTransport, resolver, Optional.empty(), _ -> {});
    }

    @Test
    void endpointsAreResolvedAgainWhenNoneResponds() throws V2UnavailableException {
        var cluster = cluster(List.of(GONE), List.of(url));
        assertThat(cluster.members()).isEmpty();
        assertThat(cluster.endpoints()).containsExactly(url);
        assertThat(cluster.members()).isEmpty();
        assertThat(lookups).hasValue(1);
    }

    @Test
    void endpointsAreKeptWhileOneResponds() throws V2UnavailableException {
        assertThat(cluster(List.of(GONE, url), List.of()).members()).isEmpty();
        assertThat(lookups).hasValue(0);
    }

    @Test
    void withoutNewEndpointsTheFailureIsReportedOnce() {
        var cluster = cluster(List.of(GONE), List.of(GONE));
        assertThatThrownBy(() -> cluster.send(V2HttpRequest.get("/v2/members")))
                .isInstanceOf(V2UnavailableException.class)
                .message()
                .containsOnlyOnce("127.0.0.1:1");
        assertThat(lookups).hasValue(1);
    }
}

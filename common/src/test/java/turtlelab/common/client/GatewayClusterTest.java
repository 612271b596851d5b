package turtlelab.common.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;

/** Tests of failover between client URLs. */
class GatewayClusterTest {
    private static final String LEARNER = "{\"error\":\"etcdserver: rpc not supported for learner\",\"code\":14}";
    private static final String CHANGED = "{\"members\":[{\"ID\":\"7\",\"name\":\"n7\"}]}";

    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void aRequestRejectedByALearnerFailsOver() throws Exception {
        var cluster = cluster(server(503, LEARNER), server(200, CHANGED));
        assertThat(cluster.promote(7)).extracting(RemoteMember::name).containsExactly("n7");
    }

    @Test
    void withOnlyLearnersTheirErrorIsReported() throws Exception {
        var cluster = cluster(server(503, LEARNER), server(503, LEARNER));
        assertThatThrownBy(() -> cluster.promote(7))
                .isInstanceOf(GatewayException.class)
                .hasMessage("etcdserver: rpc not supported for learner");
    }

    @Test
    void otherErrorsDoNotFailOver() throws Exception {
        var refusal = "{\"error\":\"etcdserver: member not found\",\"code\":5}";
        var cluster = cluster(server(404, refusal), server(200, CHANGED));
        assertThatThrownBy(() -> cluster.promote(7))
                .isInstanceOf(GatewayException.class)
                .hasMessage("etcdserver: member not found");
    }

    private static GatewayCluster cluster(String... urls) {
        return new GatewayCluster(List.of(urls), TestTimeouts.ofSeconds(30));
    }

    /** Starts a server with one fixed response. */
    private String server(int status, String body) throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var server = HttpServer.create(loopback, 0);
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }
}

package turtlelab.labctl.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RemoteMember;

class NodeClientTest {

    private HttpServer server;
    private NodeClient client;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        client = client(TestTimeouts.ofSeconds(10));
    }

    @AfterEach
    void end() {
        server.stop(0);
    }

    private NodeClient client(Duration limit) {
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        return new NodeClient(url, limit);
    }

    private void stub(String path, int code, String body) {
        server.createContext(path, exchange -> {
            var bytes = body.getBytes(UTF_8);
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
    }

    /** As etcd 3.4.23 writes it: 64-bit numbers as text, zeros left out. */
    @Test
    void theGatewaysStatusIsRead() {
        stub("/v3/maintenance/status", 200, """
                {"header":{"cluster_id":"13","member_id":"17237436991929493444","revision":"3",\
                "raft_term":"2"},"version":"3.4.23","dbSize":"20480","raftIndex":"8",\
                "raftTerm":"2","raftAppliedIndex":"7"}\
                """);
        assertThat(client.status().toOptional())
                .contains(new NodeStatus(
                        Long.parseUnsignedLong("17237436991929493444"),
                        0,
                        2,
                        8,
                        7,
                        3,
                        false,
                        "3.4.23",
                        false,
                        false,
                        13));
    }

    @Test
    void aMemberThatWasNeverStartedHasNoName() {
        stub("/v2/members", 200, """
                {"members":[{"id":"a1","name":"","peerURLs":["http://p:1"],"clientURLs":[]}]}\
                """);
        var members = client.members().toOptional().orElseThrow();
        assertThat(members).containsExactly(new RemoteMember(0xa1, "", List.of("http://p:1"), List.of(), false));
        assertThat(members.getFirst().started()).isFalse();
    }

    @Test
    void healthInBothOfEtcdsSpellingsIsUnderstood() {
        stub("/health", 200, "{\"health\":\"true\"}");
        assertThat(client.health().toOptional()).contains(true);
        server.removeContext("/health");
        stub("/health", 200, "{\"health\":true,\"reason\":\"\"}");
        assertThat(client.health().toOptional()).contains(true);
    }

    @Test
    void anUnhealthyNodeFailsWithItsOwnMessage() {
        stub("/health", 503, "{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}\n");
        assertThat(reason(client.health())).endsWith("\"reason\":\"RAFT NO LEADER\"}");
    }

    @Test
    void aFailureGivesItsReason() {
        stub("/v3/cluster/member/list", 500, "{\"message\":\"Internal Server Error\"}");
        assertThat(reason(client.members())).contains("answered 500").contains("Internal");
        stub("/health", 200, "not json");
        assertThat(reason(client.health())).contains("not json");
        server.stop(0);
        assertThat(reason(client.members())).startsWith("connection to http://127.0.0.1");
    }

    @Test
    void aNodeThatHangsTimesOut() {
        server.createContext("/health", exchange -> {}); // accepted, never answered
        assertThat(reason(client(Duration.ofMillis(200)).health()))
                .contains("no answer")
                .contains("within 0.2 s");
    }

    private static String reason(NodeResult<?> result) {
        return switch (result) {
            case NodeResult.Success<?>(var value) -> throw new AssertionError("answered " + value);
            case NodeResult.Failure<?>(var reason) -> reason;
        };
    }
}

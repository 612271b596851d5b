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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    private void stubEtcd35(String error) {
        stub("/version", 200, "{\"etcdserver\":\"3.5.30\",\"etcdcluster\":\"3.5.0\"}");
        stub("/v3/maintenance/status", 200, "{\"leader\":\"10\",\"errors\":[\"%s\"]}".formatted(error));
        stub("/health", 503, "a v2 request was written to the log");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 200, '', ''",
        "'', 400, etcdserver: user name is empty, ''",
        "'', 503, etcdserver: request timed out, RANGE ERROR: etcdserver: request timed out",
        "etcdserver: no leader, 200, '', RAFT NO LEADER",
        "memberID:7 alarm:NOSPACE, 200, '', ALARM NOSPACE",
        "memberID:7 alarm:CORRUPT, 200, '', ALARM CORRUPT"
    })
    void anEtcdWithV2IsJudgedByV3Requests(String statusError, int readStatus, String readError, String problem) {
        stubEtcd35(statusError);
        stub("/v3/kv/range", readStatus, "{\"message\":\"%s\"}".formatted(readError));

        assertThat(client.healthError().orThrow().map(HealthProblem::text).orElse(""))
                .isEqualTo(problem.isEmpty() ? "" : "it says it is not healthy: " + problem);
        assertThat(client.healthErrorIgnoringSpace().orThrow().isEmpty()).isEqualTo(problem.matches("|.*NOSPACE"));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "0, false"})
    void itsLearnerIsHealthyWhileItIsConnectedToTheLeader(int connected, boolean isHealthy) {
        stubEtcd35("");
        stub("/v3/kv/range", 503, "{\"message\":\"etcdserver: rpc not supported for learner\"}");
        stub("/metrics", 200, "etcd_network_active_peers{Local=\"b\",Remote=\"a\"} " + connected + "\n");

        assertThat(client.healthError().orThrow().isEmpty()).isEqualTo(isHealthy);
    }

    /** Recorded from these versions. The spaces in the alarm differ between builds of 3.7. */
    @ParameterizedTest
    @CsvSource({"3.6.13, 3.6.0, ' alarm:CORRUPT '", "3.7.1, 3.7.0, ' alarm:CORRUPT'", "3.7.1, 3.7.0, '  alarm:CORRUPT'"
    })
    void theResponsesOfCurrentReleasesAreRead(String server, String storage, String alarm) {
        stub(
                "/version",
                200,
                "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\",\"storage\":\"%s\"}"
                        .formatted(server, storage, storage));
        stub("/health", 503, "{\"health\":\"false\",\"reason\":\"ALARM CORRUPT\"}");
        stub("/v3/maintenance/status", 200, """
            {"header":{"cluster_id":"14841639068965178418", "member_id":"10276657743932975437", "revision":"3",
            "raft_term":"2"}, "version":"%s", "dbSize":"20480", "leader":"10276657743932975437", "raftIndex":"7",
            "raftTerm":"2", "raftAppliedIndex":"7", "errors":["memberID:10276657743932975437%s"],
            "dbSizeInUse":"16384", "storageVersion":"%s", "dbSizeQuota":"2147483648", "downgradeInfo":{}}
            """.formatted(server, alarm, storage));

        assertThat(client.status().orThrow()).matches(NodeStatus::isLeader).matches(NodeStatus::isCorrupt);
        assertThat(reason(client.health())).endsWith("\"ALARM CORRUPT\"}");
        assertThat(client.storageVersion().orThrow()).isEqualTo(storage);
    }

    private static String reason(NodeResult<?> result) {
        return switch (result) {
            case NodeResult.Success<?>(var value) -> throw new AssertionError("answered " + value);
            case NodeResult.Failure<?>(var reason) -> reason;
        };
    }
}

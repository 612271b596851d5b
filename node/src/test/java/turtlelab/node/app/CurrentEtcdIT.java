package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.MetricSample;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.http.SimpleHttp;

/** The flags, endpoints and fields that etcd 3.5 to 3.7 have added. */
@StartsCluster
class CurrentEtcdIT {
    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private TestNode node;

    @BeforeEach
    void create() {
        node = new TestNode(folder, network, 1);
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    private void start(String... flags) throws Exception {
        node.start("", flags);
        node.awaitHealth();
        eventually("the cluster version is decided", () -> node.fetch("/version"), it -> !it.contains("not_decided"));
    }

    private String url(int port) {
        return "http://" + node.host() + ":" + port;
    }

    private static int status(String url) throws IOException {
        return SimpleHttp.send(SimpleHttp.Request.get(url), TestTimeouts.ofSeconds(30))
                .status();
    }

    @ParameterizedTest
    @CsvSource({"--log-level=info,3.5.30,3.5.0", "--reported-version=3.4.23,3.4.23,3.4.0"})
    void oneVersionIsReportedEverywhere(String flag, String server, String cluster) throws Exception {
        start(flag);

        assertThat(node.fetch("/version")).contains("server\":\"" + server, "cluster\":\"" + cluster);
        assertThat(node.v3("/maintenance/status", "{}"))
                .contains("\"version\":\"" + server, "storageVersion\":\"" + cluster, "dbSizeQuota\":\"2147483648");
        assertThat(node.fetch("/metrics")).contains("server_version=\"" + server);
    }

    @Test
    void withoutALeaderANodeIsLiveButNotReadyOnItsMetricsPort() throws Exception {
        node.start(node.entry() + "," + new TestNode(folder, network, 2).entry(), "--listen-metrics-urls=" + url(2381));

        assertThat(status(url(2381) + "/livez")).isEqualTo(200);
        assertThat(status(url(2381) + "/health?serializable=true")).isEqualTo(200);
        assertThat(status(url(2381) + "/readyz")).isEqualTo(503);
        assertThat(status(url(2381) + "/health")).isEqualTo(503);
        eventually("a failed send is counted", () -> total("etcd_network_peer_sent_failures_total"), it -> it > 0);
    }

    private double total(String metric) throws Exception {
        return MetricSample.parse(node.fetch("/metrics"), metric).stream()
                .mapToDouble(MetricSample::value)
                .sum();
    }

    @Test
    void peerTrafficAndRpcLatencyAreMeasured() throws Exception {
        try (var other = new TestNode(folder, network, 2)) {
            var cluster = node.entry() + "," + other.entry();
            other.start(cluster);
            node.start(cluster, "--metrics=extensive");
            eventually("a write is acknowledged", () -> node.put("a", "1"));
            node.v3("/maintenance/status", "{}");

            assertThat(total("etcd_network_peer_sent_bytes_total")).isPositive();
            assertThat(total("etcd_network_peer_received_bytes_total")).isPositive();
            assertThat(total("grpc_server_handling_seconds_count")).isEqualTo(1);
        }
    }

    @Test
    void maxLearnersAllowsThatMany() throws Exception {
        start("--max-learners=2");
        var add = "{\"isLearner\":true,\"peerURLs\":[\"%s\"]}";

        assertThat(node.v3("/cluster/member/add", add.formatted(url(1)))).contains("members");
        assertThat(node.v3("/cluster/member/add", add.formatted(url(2)))).contains("\"members");
        assertThat(node.v3("/cluster/member/add", add.formatted(url(3)))).contains("too many learner");
    }

    @Test
    void httpUrlsTakeHttpOffTheGrpcPort() throws Exception {
        node.start("", "--listen-client-http-urls=" + url(2382), "--v2-deprecation=write-only");

        assertThat(status(url(2382) + "/version")).isEqualTo(200);
        assertThat(status(url(2382) + "/v2/members")).isEqualTo(404);
        assertThat(status(url(2379) + "/version")).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--experimental-initial-corrupt-check --experimental-watch-progress-notify-interval=5s",
                "--feature-gates=InitialCorruptCheck=true --watch-progress-notify-interval=5s",
                "--feature-gates=AllAlpha=true --watch-progress-notify-interval=5s"
            })
    void oldAndNewNamesMeanTheSame(String flags) throws Exception {
        var behaviour = node.config("", flags.split(" ", -1)).behaviour();

        assertThat(behaviour.maintenance().checkAtStart()).isTrue();
        assertThat(behaviour.timing().progressInterval()).hasSeconds(5);
    }

    @ParameterizedTest
    @CsvSource({
        "--feature-gates=Nope=true,unrecognized feature gate",
        "--feature-gates=LeaseCheckpoint,write LeaseCheckpoint=true",
        "--corrupt-check-time=1s --experimental-corrupt-check-time=2s,conflict",
        "--v2-deprecation=gone,never drops v2 data",
        "--v2-deprecation=write-only --enable-v2,conflicts",
        "--reported-version=4,unknown reported-version",
        "--listen-client-http-urls=https://127.0.0.1:1,must be provided"
    })
    void whatCannotBeHonouredIsRefused(String flags, String error) {
        assertThatThrownBy(() -> node.config("", flags.split(" ", -1))).hasMessageContaining(error);
    }

    @Test
    void jsonLogsAreOneObjectPerLineAndWarnOfFlagsWithoutEffect() throws Exception {
        var variables = Map.of(
                "ETCD_LOG_FORMAT", "json", "ETCD_MEMORY_MLOCK", "true", "ETCD_FEATURE_GATES", "PriorityRequest=true");
        try (var process = ServerProcess.startTurtled(folder.resolve("log"), variables, node.flags(""))) {
            eventually("the log names a leader", process::output, it -> it.contains("leader"));

            assertThat(process.output()).contains("--memory-mlock is known but", "PriorityRequest is known but");
            assertThat(process.output().lines())
                    .allSatisfy(it -> assertThat(Json.read(it).fieldNames())
                            .toIterable()
                            .as(it)
                            .contains("level", "ts", "caller", "msg"));
        }
    }
}

package turtlelab.node.app.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;

/** Flags whose effect only a running node shows. */
final class FlagEffectsIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final String SYNCS = "etcd_disk_wal_fsync_duration_seconds_count";

    @TempDir
    Path folder;

    @Test
    void withoutItsGatewayANodeServesAllElse() throws Exception {
        try (var node = start(1, "--enable-grpc-gateway=false")) {
            assertThat(node.v3("/kv/range", "{\"key\":\"YQ==\"}")).isEqualTo("404 page not found\n");
            assertThat(node.put("a", "b")).isTrue();
        }
    }

    @Test
    void withoutFsyncTheLogIsNeverSyncedAndStillKeptOverARestart() throws Exception {
        try (var node = start(2, "--unsafe-no-fsync")) {
            assertThat(node.put("a", "kept")).isTrue();
            assertThat(node.fetch("/metrics")).containsPattern(SYNCS + " 0(\\.0)?\n");
        }
        try (var node = start(2)) {
            assertThat(node.get("a")).contains("kept");
            assertThat(node.fetch("/metrics")).containsPattern(SYNCS + " [1-9]");
        }
    }

    /** Every HTTP/2 client then queues further calls by itself. */
    @Test
    void theStreamLimitIsAdvertisedToClients() throws Exception {
        try (var node = start(3, "--max-concurrent-streams=3");
                var socket = new Socket(node.host(), 2379)) {
            socket.setSoTimeout(TestTimeouts.millis(30_000));
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            var head = socket.getInputStream().readNBytes(9);
            var settings = HexFormat.of().formatHex(socket.getInputStream().readNBytes(head[2]));
            assertThat(settings.split("(?<=\\G.{12})", -1)).contains("0003" + "00000003");
        }
    }

    @Test
    void theLimitOfRequestsHoldsForWritesOfV3Only() throws Exception {
        try (var node = start(4, "--max-request-bytes=1024")) {
            var large = "{\"key\":\"%s\"}".formatted("AAAA".repeat(350));
            assertThat(node.v3("/kv/put", large)).contains("etcdserver: request is too large");
            assertThat(node.put("v2", "x".repeat(2000))).isTrue();
            assertThat(node.v3("/kv/range", large)).doesNotContain("error");
            assertThat(node.v3("/kv/put", "{\"key\":\"%s\"}".formatted("AAAA".repeat(330))))
                    .doesNotContain("error");
        }
    }

    @Test
    void checkpointsOfLeasesAreKeptOnlyWhereThereAreSome() throws Exception {
        var node = new TestNode(folder, NETWORK, 5);
        var flag = "--experimental-enable-lease-checkpoint";
        assertThatThrownBy(() -> node.config("", flag + "-persist"))
                .hasMessageContaining("persist requires experimental-enable-lease-checkpoint");
        assertThat(node.config("", flag + "-persist", flag).name()).isEqualTo(node.name());
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void onlyANodeWithAConfigFileLoadsTheParserOfYaml() throws Exception {
        var node = new TestNode(folder, NETWORK, 6);
        var flags = node.flags(node.entry());
        var keys = flags.stream()
                .map(it -> it.substring(2).replaceFirst("=", ": "))
                .toList();
        var file = Files.write(folder.resolve("etcd.yml"), keys);
        assertThat(loaded(node, "flags", flags)).doesNotContain("snakeyaml");
        assertThat(loaded(node, "file", List.of("--config-file=" + file))).contains("snakeyaml");
    }

    private String loaded(TestNode node, String name, List<String> flags) throws Exception {
        var classes = folder.resolve(name + ".classes");
        var jvm = Map.of("_JAVA_OPTIONS", "-Xlog:class+load:file=" + classes);
        try (var _ = ServerProcess.startTurtled(folder.resolve("log"), jvm, flags)) {
            node.awaitHealth();
        }
        return Files.readString(classes).replaceAll(" source: .*", "");
    }

    private TestNode start(int number, String... flags) throws Exception {
        var node = new TestNode(folder, NETWORK, number);
        node.start(node.entry(), flags);
        node.awaitHealth();
        return node;
    }
}

package turtlelab.node.app.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.app.TestNode;
import turtlelab.node.differential.OracleEtcdctl;
import turtlelab.node.differential.OracleServer;
import turtlelab.node.snapshot.SnapshotFixtures;

/** Data go from turtled to the real etcd and back, with etcd's own etcdctl at each step. */
@NeedsEtcd
@StartsCluster
class SnapshotRoundTripIT {
    /** Run the full size manually: {@code -Dtrip.keys=100000}. */
    private static final int KEYS = Integer.getInteger("trip.keys", ThoroughMode.times(3000, 20_000));

    private static final int BATCH_SIZE = 100;
    private static final int LEASES = 20;

    /** The keys are written up to this revision, and modified after it. */
    private static final long FILLED = 1L + KEYS / BATCH_SIZE;

    private static final String CHEAP = "--bcrypt-cost=4";

    @TempDir
    private Path folder;

    private final TestNetwork network = TestNetwork.allocate();

    @Test
    void aClientSeesTheSameDataAtEachStep() throws Exception {
        var ours = folder.resolve("ours.db");
        var theirs = folder.resolve("theirs.db");
        List<String> seen;
        try (var first = started(new TestNode(folder, network, 1))) {
            var client = new ClusterDump(new OracleEtcdctl(first.clientUrl()));
            fill(first, client);
            seen = client.take(FILLED + 2);
            save(client, ours);
            client.run("snapshot restore %s --data-dir %s".formatted(ours, folder.resolve("data")));
        }
        long compacted;
        try (var etcd = OracleServer.startEtcd(folder)) {
            var client = new ClusterDump(new OracleEtcdctl(etcd.url()));
            assertSame(client.take(FILLED + 2), seen);
            compacted = workOn(client);
            seen = client.take(compacted);
            save(client, theirs);
        }
        assertComesBack(theirs, 2, compacted, seen);
        assertComesBack(folder.resolve("data/member/snap/db"), 3, compacted, seen);
    }

    @Test
    void etcdBeginsAtARevisionThatNoKeyHas() throws Exception {
        var file = folder.resolve("bumped.db");
        try (var node = new TestNode(folder, network, 4)) {
            var old = SnapshotFixtures.unpack(SnapshotFixtures.EARLIER_BUILD, folder.resolve("old"));
            SnapshotCli.restore(node, old, node.entry(), "--bump-revision=1000");
            var etcdctl = new OracleEtcdctl(started(node).clientUrl());
            etcdctl.run("snapshot save " + file, "");
            etcdctl.run("snapshot restore %s --data-dir %s".formatted(file, folder.resolve("data")), "");
        }
        try (var etcd = OracleServer.startEtcd(folder)) {
            assertThat(new OracleEtcdctl(etcd.url()).run("get '' --from-key -w json", ""))
                    .contains("\"revision\":1007,", "\"count\":3");
        }
    }

    @Test
    void etcdStopsAtOurDataDirBeforeItTouchesAnything() throws Exception {
        var node = started(new TestNode(folder, network, 5));
        node.close();
        var before = files(node.directory());
        var log = folder.resolve("log");
        var command = List.of(
                RealComponents.etcd(),
                "--data-dir=" + node.directory(),
                "--listen-client-urls=" + node.clientUrl(),
                "--advertise-client-urls=" + node.clientUrl(),
                "--listen-peer-urls=" + node.peerUrl());
        try (var etcd = ServerProcess.start(log, Map.of(), command)) {
            assertThat(etcd.exitWithin(30)).isNotZero();
        }
        assertThat(log).content().contains("create snapshot directory error");
        assertThat(node.directory().resolve("member/snap")).content().contains("snapshot save");
        assertThat(files(node.directory())).isEqualTo(before);
    }

    private static void fill(TestNode node, ClusterDump client) throws Exception {
        for (int id = 1; id <= LEASES; id++) {
            node.v3("/lease/grant", "{\"ID\":%d,\"TTL\":%d}".formatted(id, 5000 + id));
        }
        write(node, 1, "first");
        write(node, 3, "second".repeat(20));
        assertThat(node.put("v2", "kept")).isTrue();
        for (var words : List.of(
                "del k/2 --prefix",
                "lease revoke 2",
                "put k/large " + "x".repeat(70_000),
                "compaction " + (FILLED + 2),
                "user add root:pw",
                "user add ada:secret",
                "user add certified --no-password",
                "role add reader",
                "role grant-permission reader read k --prefix",
                "user grant-role ada reader",
                "auth enable")) {
            assertThat(client.etcdctl().run(words, "")).doesNotContain("\nexit ");
        }
    }

    /** Writes every n-th key; a sixth of them with one of the leases. */
    private static void write(TestNode node, int step, String value) throws Exception {
        var put = "{\"request_put\":{\"key\":\"%s\",\"value\":\"%s\",\"lease\":%d}}";
        for (int from = 0; from < KEYS; from += step * BATCH_SIZE) {
            var puts = new StringJoiner(",", "{\"success\":[", "]}");
            for (int i = from; i < Math.min(KEYS, from + step * BATCH_SIZE); i += step) {
                var lease = i % 6 == 0 ? 1 + i / 6 % LEASES : 0;
                puts.add(put.formatted(base64("k/" + i), base64(value + i), lease));
            }
            assertThat(node.v3("/kv/txn", puts.toString())).contains("\"succeeded\":true");
        }
    }

    /** etcd rebuilds our pages, and compacts away its newest change; returns that revision. */
    private static long workOn(ClusterDump client) throws Exception {
        client.run("put k/new 1 --lease 1");
        client.run("role grant-permission reader write other");
        client.run("del k/1 --prefix");
        var revision = client.revision();
        client.run("compaction --physical " + revision);
        return revision;
    }

    private void assertComesBack(Path file, int number, long compacted, List<String> seen) throws Exception {
        try (var node = new TestNode(folder, network, number)) {
            SnapshotCli.restore(node, file, node.entry(), "--skip-hash-check=" + file.endsWith("db"));
            assertSame(new ClusterDump(new OracleEtcdctl(started(node).clientUrl())).take(compacted), seen);
            assertThat(node.get("v2")).contains("kept");
        }
    }

    private static void save(ClusterDump client, Path file) throws Exception {
        client.run("snapshot save " + file);
        assertThat(SnapshotCli.status(file)).isEqualTo(client.run("snapshot status -w json " + file));
    }

    /** Megabytes of keys would drown the report. */
    private static void assertSame(List<String> actual, List<String> expected) {
        assertThat(actual.stream().map(SnapshotRoundTripIT::brief))
                .containsExactlyElementsOf(
                        expected.stream().map(SnapshotRoundTripIT::brief).toList());
        assertThat(actual.equals(expected)).isTrue();
    }

    private static String brief(String part) {
        return part.substring(0, Math.min(500, part.length())) + " #" + part.hashCode();
    }

    private static TestNode started(TestNode node) throws Exception {
        node.start(node.entry(), CHEAP);
        node.awaitHealth();
        return node;
    }

    private static List<String> files(Path folder) throws Exception {
        try (var all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .map(it -> it + " " + it.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}

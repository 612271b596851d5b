package turtlelab.node.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;
import turtlelab.node.snapshot.SnapshotFixtures;

/** Tests that data written by an earlier build opens intact. */
class EarlierBuildIT {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                SnapshotFixtures.EARLIER_BUILD,
                "13f3e079.zip",
                "77229422.zip",
                "d72d6ad8.zip",
                "dc4735ab.zip",
                "9f0e8fd0.zip"
            })
    void aNodeStartsFromItsDataDir(String archive) throws Exception {
        try (var node = new TestNode(folder, TestNetwork.allocate(), 1)) {
            SnapshotFixtures.unpack(archive, folder);
            Files.move(folder.resolve("data"), node.directory());
            assertIntact(node);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SnapshotFixtures.EARLIER_BUILD,
                "13f3e079.zip",
                "77229422.zip",
                "d72d6ad8.zip",
                "dc4735ab.zip",
                "9f0e8fd0.zip"
            })
    void itsSnapshotIsRestored(String archive) throws Exception {
        try (var node = new TestNode(folder, TestNetwork.allocate(), 2)) {
            var file = SnapshotFixtures.unpack(archive, folder);
            assertThat(SnapshotCli.status(file)).contains("\"revision\":7,");
            SnapshotCli.restore(node, file, node.entry());
            assertIntact(node);
        }
    }

    private static void assertIntact(TestNode node) throws Exception {
        node.start(node.entry());
        node.awaitHealth();
        var all = "{\"key\":\"AA==\",\"range_end\":\"AA==\",\"revision\":%d}";
        assertThat(node.v3("/kv/range", all.formatted(0)))
                .contains("\"revision\":\"7\"", "\"count\":\"3\"", "Ymx1ZQ==", "eHh4".repeat(1666));
        assertThat(node.v3("/kv/range", all.formatted(3))).contains("Z29uZQ==", "cmVk");
        assertThat(node.v3("/kv/range", all.formatted(2))).contains("has been compacted");
        assertThat(node.v3("/lease/timetolive", "{\"ID\":7,\"keys\":true}"))
                .contains("\"grantedTTL\":\"500000\"", "bGVhc2Vk");
        assertThat(node.get("dir/old")).contains("\"value\":\"two\"");
        assertThat(node.put("new", "1")).isTrue();
    }
}

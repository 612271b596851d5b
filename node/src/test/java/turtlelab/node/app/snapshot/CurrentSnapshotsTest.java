package turtlelab.node.app.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.snapshot.SnapshotFixtures;

/** Real snapshots with history, a compaction, a lease and users. The hash is what etcd reported. */
class CurrentSnapshotsTest {
    @ParameterizedTest
    @ValueSource(strings = {"3.5.30", "3.6.6"})
    void aSnapshotHasTheHashOfItsSourceAndRestores(String version, @TempDir Path folder) throws IOException {
        var file = SnapshotFixtures.unpack("etcd-" + version + "-history.zip", folder)
                .toString();
        var output = new ByteArrayOutputStream();
        var out = new PrintStream(output, true, UTF_8);
        var command = new NodeSnapshotCommand(out, out);

        assertThat(command.run(List.of("hashkv", file))).isZero();
        assertThat(command.run(List.of("hashkv", file, "5"))).isEqualTo(1);
        assertThat(command.run(List.of("restore", file, "--data-dir=" + folder.resolve("data"))))
                .isZero();

        assertThat(output.toString(UTF_8))
                .contains(
                        "{\"hash\":2759791221,\"hashRevision\":14,\"compactRevision\":6}",
                        "has been compacted",
                        "at revision 14");
    }
}

package turtlelab.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.base.ByteMutator;
import turtlelab.node.state.ReplicatedState;

/** Tests that a damaged bbolt file without its checksum is restored, or refused with a reason. */
class SnapshotFuzzTest {
    private static final int CHECKSUM_BYTES = 32;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"13f3e079.zip", SnapshotFixtures.ETCD, SnapshotFixtures.ETCD_3_5})
    void aDamagedFileIsRestoredOrRefused(String archive) throws IOException {
        var file = SnapshotFixtures.unpack(archive, folder);
        var sample = Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - CHECKSUM_BYTES);
        ByteMutator.fuzz(List.of(sample), 150, bytes -> {
            try (var restored = SnapshotFixtures.restored(Files.write(file, bytes))) {
                return ReplicatedState.open(restored).kv().revision() > 0;
            } catch (IOException e) {
                assertThat(e).message().isNotBlank();
                return false;
            }
        });
    }
}

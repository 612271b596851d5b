package turtlelab.node.sim.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/** Tests that the storage runs deterministically on a simulated folder. */
class SimulatedFolderTest {
    private static final String FILE = "state.mv";
    private final SimulatedFolder disk = new SimulatedFolder();

    @Test
    void theSameWorkGivesTheSameBytes() throws IOException {
        var other = new SimulatedFolder();
        for (int life = 0; life < 5; life++) {
            work(disk, life);
            work(other, life);
            assertThat(Arrays.mismatch(disk.contents(FILE), other.contents(FILE)))
                    .isEqualTo(-1);
        }
    }

    @Test
    void theStorageStartsNoThread() throws IOException {
        var before = Thread.getAllStackTraces().keySet();
        work(disk, 1);
        assertThat(Thread.getAllStackTraces().keySet()).isSubsetOf(before);
    }

    @Test
    void aProcessThatIsGoneCanNeitherReadNorWrite() throws IOException {
        var storage = Storage.open(disk.open(), FILE);
        storage.table("t").put(key(1), key(1));
        disk.kill();
        assertThatThrownBy(() -> storage.commit(new SnapshotMetadata(1, 1, Bytes.EMPTY)))
                .hasMessageContaining("a process that is gone tried to write state.mv");
        try (var next = Storage.open(disk.open(), FILE)) {
            assertThat(next.metadata()).isEqualTo(SnapshotMetadata.ORIGIN);
        }
    }

    @Test
    void aFileIsOpenedOnceByAProcessAndAgainByTheNext() throws IOException {
        var folder = disk.open();
        var _ = Storage.open(folder, FILE);
        assertThatThrownBy(() -> Storage.open(folder, FILE)).hasMessageContaining("in use");
        Storage.open(disk.open(), FILE).close();
    }

    private static void work(SimulatedFolder disk, int seed) throws IOException {
        var random = new SplittableRandom(seed);
        try (var storage = Storage.open(disk.open(), FILE)) {
            for (int round = 1; round <= 20; round++) {
                for (int i = 0; i < 50; i++) {
                    storage.table("t" + random.nextInt(3)).put(key(random.nextInt(300)), key(random.nextInt()));
                }
                storage.compactChunks();
                storage.commit(new SnapshotMetadata(round, seed, Bytes.EMPTY));
                if (random.nextInt(3) == 0) {
                    storage.sync();
                    storage.shrink(storage.metadata());
                }
            }
        }
    }

    private static Bytes key(int number) {
        return Bytes.utf8("%012d".formatted(number));
    }
}

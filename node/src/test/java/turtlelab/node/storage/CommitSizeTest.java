package turtlelab.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.HeapShares;
import turtlelab.node.storage.files.DiskFolder;

/** Tests the size of a chunk, which MVStore builds in the heap, when small changes touch large pages. */
class CommitSizeTest {
    private static final int ROWS = 1_500;

    @TempDir
    private Path folder;

    private final AtomicLong largestWrite = new AtomicLong();

    @Test
    void scatteredChangesAreWrittenInSmallChunks() throws IOException {
        try (var storage = open()) {
            var table = storage.table("t");
            for (int row = 0; row < 2 * ROWS; row++) {
                table.put(Bytes.of(row), Bytes.wrap(new byte[row % 2 == 0 ? 14_000 : 1]));
            }
            storage.commit(SnapshotMetadata.ORIGIN);
            largestWrite.set(0);

            for (int row = 1; row < 2 * ROWS; row += 2) {
                table.remove(Bytes.of(row));
            }
            storage.commit(SnapshotMetadata.ORIGIN);

            assertThat(largestWrite).hasValueLessThan(HeapShares.UNCOMMITTED);
        }
    }

    @Test
    void aPageWhoseValuesGrowIsSplit() throws IOException {
        try (var storage = open()) {
            for (int bytes : new int[] {1, 100_000}) {
                for (int row = 0; row < 40; row++) {
                    storage.table("t").put(Bytes.of(row), Bytes.wrap(new byte[bytes]));
                    storage.commit(SnapshotMetadata.ORIGIN);
                }
            }

            assertThat(largestWrite).hasValueLessThan(1_000_000);
        }
    }

    private Storage open() throws IOException {
        return Storage.open(new CountingFolder(new DiskFolder(folder), new AtomicLong(), largestWrite), "state.mv");
    }
}

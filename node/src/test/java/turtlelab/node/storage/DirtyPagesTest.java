package turtlelab.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;

/** Tests that a spilled change takes effect only when it is complete. */
class DirtyPagesTest {
    private static final SnapshotMetadata BEFORE = new SnapshotMetadata(7, 3, Bytes.utf8("members"));
    private static final SnapshotMetadata AFTER = new SnapshotMetadata(8, 3, Bytes.utf8("members"));
    private static final Bytes VALUE = Bytes.utf8("v".repeat(100));

    @TempDir
    private Path folder;

    @Test
    void aFileCopiedAtAnyMomentHoldsTheWholeChangeOrNothingOfIt() throws IOException {
        try (var storage = filled()) {
            for (int i = 1000; i < 3000; i++) {
                storage.table("a").put(key(i), VALUE);
                if (i % 300 == 0) {
                    storage.spill();
                    assertFound(BEFORE, 1000);
                }
            }
            assertFound(BEFORE, 1000);
            storage.commit(AFTER);
            assertFound(AFTER, 3000);
        }
    }

    @Test
    void aPartThatAnEarlierReleaseCommittedIsRolledBack() throws IOException {
        var found = halfChanged();
        for (int attempt = 0; attempt < 2; attempt++) {
            try (var copy = Storage.open(found)) {
                assertThat(copy.table("a").count()).isEqualTo(1000);
            }
        }
        try (var copy = Storage.open(found)) {
            copy.table("a").put(key(1000), VALUE);
            copy.commit(AFTER);
        }
        try (var copy = Storage.open(found)) {
            assertThat(copy.metadata()).isEqualTo(AFTER);
            assertThat(copy.table("a").count()).isEqualTo(1001);
        }
    }

    @Test
    void aSyncInTheMiddleOfAChangeMakesNoneOfItDurable() throws IOException {
        try (var storage = filled()) {
            storage.table("a").put(key(1000), VALUE);
            storage.spill();
            assertThat(storage.sync()).isEqualTo(BEFORE);
            assertThat(storage.metadata()).isEqualTo(BEFORE);
            storage.commit(AFTER);
            assertThat(storage.sync()).isEqualTo(AFTER);
        }
    }

    /** Parts reuse old space, but never that of the commit recovered after a power loss. */
    @Test
    void theLastSyncedCommitIsNotWrittenOver() throws IOException {
        try (var storage = filled()) {
            storage.sync();
            var synced = Files.readAllBytes(file());
            for (int i = 1000; i < 40_000; i++) {
                storage.table("a").put(key(i), VALUE);
                if (i % 500 == 0) {
                    storage.spill();
                }
            }
            var now = Files.readAllBytes(file());
            var header = 2 * 4096;
            System.arraycopy(synced, 0, now, 0, header);
            var copy = folder.resolve("power-cut");
            Files.write(copy, Arrays.copyOf(now, synced.length));
            try (var survivor = Storage.open(copy)) {
                assertThat(survivor.metadata()).isEqualTo(BEFORE);
                assertThat(survivor.table("a").count()).isEqualTo(1000);
            }
        }
    }

    private Path halfChanged() throws IOException {
        try (var storage = filled()) {
            for (int i = 1000; i < 3000; i++) {
                storage.table("a").put(key(i), VALUE);
            }
            var undoRecord = Bytes.utf8("\0\0\0\1a" + key(1000).utf8());
            storage.table("storage.meta").put(Bytes.utf8("unfinished"), undoRecord);
            storage.commit(BEFORE);
            return copied();
        }
    }

    private Storage filled() throws IOException {
        var storage = Storage.open(file());
        for (int i = 0; i < 1000; i++) {
            storage.table("a").put(key(i), VALUE);
        }
        storage.commit(BEFORE);
        return storage;
    }

    private void assertFound(SnapshotMetadata metadata, long entries) throws IOException {
        var copy = copied();
        try (var survivor = Storage.open(copy)) {
            assertThat(survivor.metadata()).isEqualTo(metadata);
            assertThat(survivor.table("a").count()).isEqualTo(entries);
        }
    }

    private Path copied() throws IOException {
        var copy = folder.resolve("copy");
        return Files.copy(file(), copy, StandardCopyOption.REPLACE_EXISTING);
    }

    private Path file() {
        return folder.resolve("state.mv");
    }

    private static Bytes key(int number) {
        return Bytes.utf8("%08d".formatted(number));
    }
}

package turtlelab.node.consensus.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.node.consensus.wal.WalFixtures.entries;
import static turtlelab.node.consensus.wal.WalFixtures.state;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.RaftEntry;

/**
 * Tests that existing WALs stay readable. The first version wrote the fixtures: three segments, a
 * replaced suffix, a membership change and a torn write at the end.
 */
class WalCompatibilityTest {
    private static final List<String> FILES = List.of(
            "0000000000000000-0000000000000001.wal",
            "0000000000000001-000000000000001f.wal",
            "0000000000000002-0000000000000032.wal");

    @TempDir
    Path directory;

    @BeforeEach
    void copy() throws IOException {
        for (var file : FILES) {
            try (var bytes = open(file)) {
                Files.copy(bytes, directory.resolve(file));
            }
        }
    }

    private static InputStream open(String file) {
        return Objects.requireNonNull(WalCompatibilityTest.class.getResourceAsStream("first-form/" + file));
    }

    @Test
    void aLogOfTheFirstVersionIsFullyRecovered() throws IOException {
        try (var wal = new Wal(FileLogDirectory.open(directory), WalFixtures.SEGMENT)) {
            var found = wal.recovered();
            assertThat(wal.truncatedTornTail()).isTrue();
            assertThat(found.hardState()).isEqualTo(state(3, 60));
            assertThat(found.start().index()).isZero();
            assertThat(found.entries().subList(0, 30)).isEqualTo(entries(1, 30, 1));
            assertThat(found.entries().subList(30, 70)).isEqualTo(entries(31, 70, 2));
            assertThat(found.entries().subList(70, 72))
                    .containsExactly(
                            new RaftEntry(71, 2, EntryKind.MEMBERSHIP, Bytes.utf8("a change")),
                            new RaftEntry(72, 3, EntryKind.EMPTY, Bytes.EMPTY));
            assertThat(found.entries().subList(72, 75)).isEqualTo(entries(73, 75, 3));
            wal.append(null, entries(76, 200, 3));
        }
        try (var wal = new Wal(FileLogDirectory.open(directory), WalFixtures.SEGMENT)) {
            assertThat(wal.recovered().last().index()).isEqualTo(200);
        }
    }
}

package turtlelab.node.consensus.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.node.consensus.wal.WalFixtures.entries;
import static turtlelab.node.consensus.wal.WalFixtures.entry;
import static turtlelab.node.consensus.wal.WalFixtures.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileLogDirectoryTest {
    private static final int SEGMENT = 64 << 10;

    @TempDir
    Path temporary;

    private Wal open() throws IOException {
        return new Wal(FileLogDirectory.open(temporary.resolve("member/wal")), SEGMENT);
    }

    @Test
    void aLogOnTheRealDiskIsRecovered() throws IOException {
        try (var wal = open()) {
            for (int i = 1; i <= 400; i++) {
                wal.append(i % 7 == 0 ? state(1, i) : null, List.of(entry(i, 1, 500)));
                wal.sync();
            }
            wal.release(200);
        }
        try (var wal = open()) {
            var found = wal.recovered();
            assertThat(found.start().index()).isBetween(50L, 200L);
            assertThat(found.last().index()).isEqualTo(400);
            assertThat(found.hardState()).isEqualTo(state(1, 399));
        }
    }

    @Test
    void onlyItsOwnerMayReadTheLog() throws IOException {
        try (var wal = open()) {
            wal.append(state(1, 0), entries(1, 3, 1));
        }
        var directory = temporary.resolve("member/wal");
        assertThat(mode(directory)).isEqualTo("rwx------");
        try (var files = Files.list(directory)) {
            assertThat(files).isNotEmpty().allMatch(file -> mode(file).equals("rw-------"));
        }
    }

    @Test
    void aSecondProcessIsRefused() throws IOException {
        try (var _ = open()) {
            assertThatThrownBy(this::open)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("another turtled process is using")
                    .hasMessageContaining("member/wal");
        }
        open().close();
    }

    @Test
    void aClosedLogLeavesNoSpareBehind() throws IOException {
        open().close();
        try (var files = Files.list(temporary.resolve("member/wal"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("lock", "0000000000000000-0000000000000001.wal");
        }
    }

    @Test
    void aSegmentWhosePreallocationFailedIsWrittenWhenItIsNeeded() throws IOException {
        try (var directory = FileLogDirectory.open(temporary)) {
            var obstacle = Files.createDirectory(temporary.resolve("spare" + SegmentName.TEMPORARY));
            directory.prepare(SEGMENT);

            directory.create("next", SEGMENT).close();

            assertThat(temporary.resolve("next")).hasSize(SEGMENT);
            assertThat(obstacle).doesNotExist();
        }
    }

    /** A small first segment speeds up bootstrap; later segments have the full size. */
    @Test
    void onlyTheFirstSegmentIsSmall() throws IOException {
        var directory = temporary.resolve("member/wal");
        try (var wal = new Wal(FileLogDirectory.open(directory), 3 * Wal.FIRST_SEGMENT_BYTES)) {
            wal.append(state(1, 0), List.of(entry(1, 1, Wal.FIRST_SEGMENT_BYTES / 2)));
            wal.append(null, List.of(entry(2, 1, Wal.FIRST_SEGMENT_BYTES / 2)));
            wal.sync();
        }
        assertThat(directory.resolve("0000000000000000-0000000000000001.wal")).hasSize(Wal.FIRST_SEGMENT_BYTES);
        assertThat(directory.resolve("0000000000000001-0000000000000002.wal")).hasSize(3 * Wal.FIRST_SEGMENT_BYTES);
    }

    private static String mode(Path path) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

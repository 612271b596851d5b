package turtlelab.node.labcontrol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.node.consensus.wal.FileLogDirectory;
import turtlelab.node.storage.files.DiskFolder;
import turtlelab.node.storage.files.StateFile;

class UnsyncedWriteLogTest {
    @TempDir
    Path folder;

    private long now;
    private final FaultyDisk disk = new FaultyDisk(new Clock() {
        @Override
        public long nanos() {
            return now;
        }

        @Override
        public void pause(Duration length) {
            now += length.toNanos();
        }
    });

    @Test
    void overwritesAndAppendsAfterTheLastSyncAreUndone() throws IOException {
        try (var file = open(disk)) {
            file.write(0, bytes("synced"));
            file.sync();
            file.write(4, bytes("lost"));
            file.write(2, bytes("also lost"));

            assertThat(afterPowerLoss()).isEqualTo("synced");
        }
    }

    @Test
    void withoutFsyncOnlyOldWritesSurvive() throws IOException {
        try (var file = open(new UnsyncedDisk(disk))) {
            file.write(0, bytes("old"));
            now += UnsyncedWriteLog.WRITEBACK_AGE.toNanos() + 1;
            file.write(3, bytes("new"));
            file.sync();

            assertThat(afterPowerLoss()).isEqualTo("old");
        }
    }

    @Test
    void theOldestWritesAreWrittenBackWhenTheLogIsFull() throws IOException {
        int half = UnsyncedWriteLog.MAX_BYTES / 2;
        try (var file = open(disk)) {
            file.write(0, ByteBuffer.allocate(half));
            file.write(half, ByteBuffer.allocate(half));

            assertThat(afterPowerLoss().length()).isEqualTo(half);
        }
    }

    @Test
    void aSyncCoversOnlyItsOwnFile() throws IOException {
        try (var wal = disk.forLog(FileLogDirectory.open(folder.resolve("wal")));
                var segment = wal.create("segment", 4);
                var state = open(disk)) {
            state.write(0, bytes("state"));
            segment.write(0, bytes("ab"));
            segment.force();
            segment.write(2, bytes("cd"));

            assertThat(afterPowerLoss()).isEmpty();
            assertThat(folder.resolve("wal/segment")).hasContent("ab\0\0");
        }
    }

    @Test
    void aWriteDuringASyncIsNotCoveredByIt() throws IOException {
        var undone = new AtomicBoolean();
        disk.sync("file", () -> disk.write("file", 1, () -> () -> undone.set(true), () -> {}));

        disk.unsynced().losePower();

        assertThat(undone).isTrue();
    }

    private StateFile open(DiskLayer on) throws IOException {
        return on.forState(new DiskFolder(folder)).open("state");
    }

    private String afterPowerLoss() throws IOException {
        disk.unsynced().losePower();
        return Files.readString(folder.resolve("state"));
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }
}

package turtlelab.node.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.consensus.wal.FileLogDirectory;

/** A rejected second open must not release the lock that this process holds. */
class DirectoryLockIT {
    @TempDir
    private Path directory;

    @Test
    void theDataDirStaysLocked() throws Exception {
        try (var data = DataDir.open(directory)) {
            assertThatThrownBy(() -> DataDir.open(directory)).isInstanceOf(IOException.class);
            assertThat(probe(data.member())).endsWith("locked");
        }
        assertThat(probe(directory.resolve("member"))).endsWith("free");
    }

    @Test
    void theWalStaysLockedWhenItIsOpenedAgainByAnotherPath() throws Exception {
        var wal = directory.resolve("wal");
        try (var _ = FileLogDirectory.open(wal)) {
            var link = Files.createSymbolicLink(directory.resolve("link"), wal);
            assertThatThrownBy(() -> FileLogDirectory.open(link)).isInstanceOf(IOException.class);
            assertThat(probe(wal)).endsWith("locked");
        }
    }

    private static String probe(Path folder) throws Exception {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var classes = LockProbe.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI();
        var process = new ProcessBuilder(
                        java,
                        "-cp",
                        Path.of(classes).toString(),
                        LockProbe.class.getName(),
                        folder.resolve("lock").toString())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** A second process that tries to take the lock. */
    static final class LockProbe {
        private LockProbe() {}

        public static void main(String[] arguments) throws IOException {
            try (var file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
                System.out.print(file.tryLock() == null ? "locked" : "free");
            }
        }
    }
}

package turtlelab.common.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {
    @TempDir
    Path folder;

    private static boolean isFree(Path file) throws Exception {
        var lock = LockFile.tryAcquire(file, Duration.ZERO, Clock.SYSTEM);
        lock.ifPresent(LockFile::close);
        return lock.isPresent();
    }

    @Test
    void itIsHeldUnderEveryNameUntilItIsClosedAndBlocksNoOtherFile() throws Exception {
        var link = Files.createSymbolicLink(folder.resolve("link"), folder);
        try (var _ = LockFile.acquire(folder.resolve("a"))) {
            assertThat(isFree(folder.resolve("a"))).isFalse();
            assertThat(isFree(link.resolve("a"))).isFalse();
            assertThat(isFree(folder.resolve("b"))).isTrue();
        }
        assertThat(isFree(folder.resolve("a"))).isTrue();
    }

    @Test
    void aFileThatCouldNotBeOpenedIsNotHeld() throws Exception {
        var file = Files.createDirectory(folder.resolve("a"));
        assertThatThrownBy(() -> LockFile.acquire(file)).isInstanceOf(IOException.class);
        Files.delete(file);
        assertThat(isFree(file)).isTrue();
    }

    @Test
    void anInterruptEndsTheWaitAndIsKept() throws Exception {
        var file = folder.resolve("a");
        try (var _ = LockFile.acquire(file)) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> LockFile.acquire(file)).isInstanceOf(InterruptedIOException.class);
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}

package turtlelab.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    @TempDir
    private Path folder;

    @Test
    void theContentIsReplacedAndNoTemporaryFileRemains() {
        var file = folder.resolve("note");
        AtomicFile.write(file, "old and long");
        AtomicFile.write(file, "new");
        assertThat(file).hasContent("new");
        assertThat(folder.toFile().list()).containsExactly("note");
    }

    @Test
    void aPrivateFileHasOwnerOnlyPermissions() throws IOException {
        var file = Files.writeString(folder.resolve("key"), "open");
        AtomicFile.writePrivately(file, "secret");
        assertThat(file).hasContent("secret");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aWriteThatFailsLeavesNoHalfFile() throws IOException {
        var occupied = Files.createDirectories(folder.resolve("note/inner")).getParent();
        assertThatThrownBy(() -> AtomicFile.write(occupied, "text")).isInstanceOf(UncheckedIOException.class);
        assertThat(folder.toFile().list()).containsExactly("note");
    }
}

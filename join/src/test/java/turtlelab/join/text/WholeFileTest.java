package turtlelab.join.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WholeFileTest {
    @TempDir private Path folder;

    @Test
    void theNewTextTakesTheOldOnesPlaceAndNothingElseStays() {
        var file = folder.resolve("note");
        WholeFile.write(file, "old and long");
        WholeFile.write(file, "new");
        assertThat(file).hasContent("new");
        assertThat(folder.toFile().list()).containsExactly("note");
    }

    @Test
    void aPrivateFileIsItsOwnersAlone() throws IOException {
        var file = Files.writeString(folder.resolve("key"), "open");
        WholeFile.writePrivately(file, "secret");
        assertThat(file).hasContent("secret");
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aWriteThatFailsLeavesNoHalfFile() throws IOException {
        var occupied = Files.createDirectories(folder.resolve("note/inner")).getParent();
        assertThatThrownBy(() -> WholeFile.write(occupied, "text"))
                .isInstanceOf(UncheckedIOException.class);
        assertThat(folder.toFile().list()).containsExactly("note");
    }
}

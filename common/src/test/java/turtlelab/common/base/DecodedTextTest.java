package turtlelab.common.base;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecodedTextTest {

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final String TEXT = "# für Zoë\nname: Zoë\n";
    private static final String MARKED = "\uFEFF" + TEXT;

    @TempDir
    Path folder;

    @Test
    void unicodeReadsAlikeInEachOfItsForms() {
        var forms = List.of(
                TEXT.getBytes(UTF_8),
                MARKED.getBytes(UTF_8),
                MARKED.getBytes(UTF_16LE),
                MARKED.getBytes(UTF_16BE),
                TEXT.getBytes(UTF_16LE),
                TEXT.getBytes(UTF_16BE));
        for (var form : forms) {
            assertThat(DecodedText.of(form)).contains(new DecodedText(TEXT, true));
        }
    }

    @Test
    void anOldCodePageIsAGuessOfWhichOnlyAsciiIsSure() {
        var saved = DecodedText.of(TEXT.getBytes(WINDOWS)).orElseThrow();
        assertThat(saved.text()).isEqualTo(TEXT);
        assertThat(saved.isReliable("name")).isTrue();
        assertThat(saved.isReliable("Zoë")).isFalse();
        assertThat(new DecodedText(TEXT, true).isReliable("Zoë")).isTrue();
    }

    @Test
    void anInvalidByteAffectsOnlyItsLine() {
        var bytes = "\uFEFFname: a\n# Zoë".getBytes(UTF_8);
        bytes[bytes.length - 2] = (byte) 0x81;
        assertThat(DecodedText.of(bytes).orElseThrow().text()).startsWith("name: a\n# Zo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\r\nb\r\n", "a\rb\r", "a\r\nb\n", "a\nb\n"})
    void lineEndingsAreNormalized(String text) {
        assertThat(DecodedText.of(text.getBytes(UTF_8)).orElseThrow().text()).isEqualTo("a\nb\n");
    }

    @Test
    void byteOrderMarksOfConcatenatedFilesAreRemoved() {
        var both = "\uFEFFa\n\uFEFFb\n".getBytes(UTF_8);
        assertThat(DecodedText.of(both).orElseThrow().text()).isEqualTo("a\nb\n");
    }

    @Test
    void aNonTextFileIsRejectedWithTheReason() throws IOException {
        var picture = Files.write(folder.resolve("picture"), new byte[] {1, 0, 0, 5, 6, 7});
        assertThatThrownBy(() -> DecodedText.read(picture))
                .hasMessage("cannot read %s: it is not a text file; save it as UTF-8 text", picture);
        assertThatThrownBy(() -> DecodedText.read(folder)).hasMessage("cannot read %s: it is a folder", folder);
        assertThatThrownBy(() -> DecodedText.read(folder.resolve("a")))
                .hasMessage("cannot read %s: it is not there", folder.resolve("a"));
        var endless = Files.write(folder.resolve("log"), new byte[DecodedText.MAX_BYTES + 1]);
        assertThatThrownBy(() -> DecodedText.read(endless)).hasMessageContaining("longer than 1 MiB");
    }

    @Test
    void aPermissionErrorIsReportedClearly() {
        assertThat(IoErrors.describe(new AccessDeniedException("/a"))).isEqualTo("permission denied");
    }
}

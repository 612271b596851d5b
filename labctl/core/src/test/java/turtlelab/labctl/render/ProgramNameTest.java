package turtlelab.labctl.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramNameTest {

    private static final List<String> COMMANDS = List.of("up", "help", "what-if", "status");

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream plain = new PrintStream(bytes, true, UTF_8);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "labctl: no lab: run `labctl up`|labctl: no lab: run `x/labctl up`",
                "  labctl up --nodes 5|  x/labctl up --nodes 5",
                "labctl up: no such option|labctl up: no such option",
                "so does `labctl --version`|so does `x/labctl --version`",
                "what labctl made|what labctl made",
                "run labctl upwards|run labctl upwards",
                "Usage: labctl [-h] VERB|Usage: x/labctl [-h] VERB",
                "{\"cure\":\"labctl up\"}|{\"cure\":\"x/labctl up\"}",
                "/usr/bin/labctl up|/usr/bin/labctl up",
            })
    void hintsNameLabctlAsItWasCalled(String text, String expected) {
        ProgramName.of("x/labctl", () -> COMMANDS).wrap(plain).println(text);
        assertThat(bytes.toString(UTF_8)).isEqualTo(expected + System.lineSeparator());
    }

    @Test
    void aColouredUsageIsRenamedToo() {
        var name = ProgramName.of("x/labctl", () -> COMMANDS);
        assertThat(name.applyTo("Usage: \033[1mlabctl up\033[0m [-h]")).contains("1mx/labctl up");
    }

    @Test
    void aPathThatAShellWouldSplitIsQuoted() {
        assertThat(ProgramName.of("/my lab/labctl", () -> COMMANDS).applyTo("try `labctl status`"))
                .isEqualTo("try `'/my lab/labctl' status`");
        assertThat(ProgramName.of("/it's/labctl", () -> COMMANDS).applyTo("try `labctl status`"))
                .isEqualTo("try `labctl status`");
    }

    @Test
    void rawBytesAreNotChanged() {
        ProgramName.of("x/labctl", () -> COMMANDS).wrap(plain).writeBytes("a `labctl up`".getBytes(UTF_8));
        assertThat(bytes.toString(UTF_8)).isEqualTo("a `labctl up`");
    }

    @Test
    void onThePathNothingChanges() {
        assertThat(ProgramName.of("labctl", () -> COMMANDS).wrap(plain)).isSameAs(plain);
    }

    @Test
    void aWriterPassesOnWholeStrings() {
        PrintStreamWriter.on(ProgramName.of("x/labctl", () -> COMMANDS).wrap(plain))
                .println("see `labctl help up`");
        assertThat(bytes.toString(UTF_8)).isEqualTo("see `x/labctl help up`\n");
    }
}

package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.Terminal;

class HelpLayoutTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {40, 80, 101})
    void noWordOfAnyHelpIsBroken(int width) {
        var narrow = allHelp(labctl(new Terminal(true, false, width))).split("\\s+", -1);
        var wide = allHelp(labctl(new Terminal(true, false, 999))).split("\\s+", -1);

        assertThat(narrow).contains("lab.yaml", "check-DATE-TIME.jsonl).").isEqualTo(wide);
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 132})
    void theHelpFillsTheTerminal(int width) {
        assertThat(longestLine(new Terminal(true, false, width))).isEqualTo(width);
    }

    @Test
    void theHelpInAPipeHasEightyColumns() {
        assertThat(longestLine(Terminal.none())).isEqualTo(80);
    }

    @Test
    void coloursTakeNoRoom() {
        var coloured = allHelp(labctl(new Terminal(true, true, 80)));

        assertThat(coloured).contains("\033[");
        assertThat(coloured.replaceAll("\033\\[[0-9;]*m", "")).isEqualTo(allHelp(labctl(Terminal.none())));
    }

    private int longestLine(Terminal terminal) {
        return allHelp(labctl(terminal)).lines().mapToInt(String::length).max().orElseThrow();
    }

    private CommandLine labctl(Terminal terminal) {
        var plain = Labctl.session(Map.of(), folder);
        var session = new CliSession(
                plain.streams(), terminal, Map.of(), folder, plain.drivers(), plain.context(), plain.registry());
        return new Labctl(session).commandLine(LabctlCommands.neededBy());
    }

    private static String allHelp(CommandLine command) {
        var text = new StringBuilder(command.getUsageMessage());
        command.getSubcommands().values().forEach(it -> text.append(allHelp(it)));
        return text.toString();
    }
}

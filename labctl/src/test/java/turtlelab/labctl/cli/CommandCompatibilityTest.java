package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command and option since version 0.1.0 is still accepted. Never edit the golden files. */
class CommandCompatibilityTest {
    @ParameterizedTest
    @ValueSource(strings = {"13f3e079", "77229422", "d72d6ad8", "dc4735ab", "9f0e8fd0"})
    void everyRecordedCommandAndOptionExists(String commit, @TempDir Path folder) throws IOException {
        var labctl = new Labctl(Labctl.session(Map.of(), folder)).commandLine(LabctlCommands.neededBy());
        var golden = Files.readAllLines(Path.of("src/test/resources/compatibility", commit + "-commands.txt"));

        assertThat(golden).hasSizeGreaterThan(40);
        for (var line : golden) {
            var command = labctl;
            for (var word : LegacySpellings.translate(line.split(" ", -1))) {
                if (word.startsWith("-")) {
                    assertThat(command.getCommandSpec().optionsMap()).as(line).containsKey(word);
                } else {
                    assertThat(command.getSubcommands()).as(line).containsKey(word);
                    command = command.getSubcommands().get(word);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--lab check check --sin=SHARED_LOCK, --lab check check --inject-anomaly=double-lock",
        "check --history ghost-write, check --history ghost-write",
        "help certs spoil, help certs invalidate",
        "exec turtle1 check --sin, exec turtle1 check --sin"
    })
    void onlyOldSpellingsAreTranslated(String given, String expected) {
        assertThat(String.join(" ", LegacySpellings.translate(given.split(" ", -1))))
                .isEqualTo(expected);
    }
}

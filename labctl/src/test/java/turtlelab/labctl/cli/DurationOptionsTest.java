package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Tests of the options that take a number of seconds or a duration. */
class DurationOptionsTest {
    @TempDir
    Path folder;

    private CommandLine labctl(String... args) {
        return new Labctl(Labctl.session(Map.of(), folder)).commandLine(LabctlCommands.neededBy(args));
    }

    private String lastValueOf(String line) {
        var args = line.split(" ", -1);
        var command = labctl(args).parseArgs(args).asCommandLineList().getLast();
        return command.getParseResult().matchedOptions().getLast().typedValues().toString();
    }

    @ParameterizedTest
    @CsvSource({
        "stop --timeout 30, PT30S",
        "stop --timeout 30s, PT30S",
        "up --timeout 1m30s, PT1M30S",
        "down --timeout 500ms, PT0.5S",
        "dns wait --expect 1 --timeout 2m, 120",
        "dns records --ttl 1h, 3600",
        "dns records --ttl 7, 7"
    })
    void bothFormsAreAccepted(String line, String value) {
        assertThat(lastValueOf(line)).contains("[" + value + "]");
    }

    @ParameterizedTest
    @CsvSource({
        "stop --timeout soon, such as 30s",
        "stop --timeout=-3s, such as 30s",
        "stop --timeout 99999999999999999999, such as 30s",
        "dns records --ttl 1500ms, whole number of seconds"
    })
    void anInvalidValueIsExplained(String line, String message) {
        assertThatThrownBy(() -> lastValueOf(line)).hasMessageContaining(message);
    }

    @Test
    void noOptionTakesOnlySeconds() {
        assertThat(optionsOf(labctl()).map(OptionSpec::paramLabel).distinct()).doesNotContain("SECONDS");
    }

    private static Stream<OptionSpec> optionsOf(CommandLine command) {
        var below = command.getSubcommands().values().stream().flatMap(DurationOptionsTest::optionsOf);
        return Stream.concat(command.getCommandSpec().options().stream(), below);
    }
}

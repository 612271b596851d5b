package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.cli.lifecycle.StatusCommand;

class LabctlCommandsTest {

    @Test
    void aCommandLoadsNoOtherCommand() {
        assertThat(LabctlCommands.neededBy("status", "--json")).containsExactly(StatusCommand.class);
    }

    @Test
    void theHelpOfACommandLoadsNoOtherCommand() {
        assertThat(LabctlCommands.neededBy("help", "status")).containsExactly(StatusCommand.class, HelpCommand.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "help statos", "help help", "help --lab x"})
    void anyOtherHelpGetsAll(String line) {
        assertThat(LabctlCommands.neededBy(line.split(" ", -1))).hasSameSizeAs(LabctlCommands.names());
    }

    @ParameterizedTest
    @ValueSource(strings = {"completion", "install", "statos", "--lab"})
    void listingSuggestingOrSearchingLoadsAllCommands(String first) {
        assertThat(LabctlCommands.neededBy(first, "status")).hasSameSizeAs(LabctlCommands.names());
    }
}

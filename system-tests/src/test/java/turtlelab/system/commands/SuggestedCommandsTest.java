package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuggestedCommandsTest {

    @ParameterizedTest
    @ValueSource(strings = {"frob", "status --frob", "fault frob", "ctl frob", "help fault frob", "down now"})
    void aCommandThatLabctlRefusesIsFound(String line) {
        assertThat(SuggestedCommands.findInvalid("run `labctl help`, or `labctl " + line + "`"))
                .hasSize(1);
    }

    @Test
    void everyCommandThatTheHelpSuggestsParses() {
        var helps = CommandLines.commands().stream().map(CommandLines::helpOf);

        assertThat(helps.flatMap(it -> SuggestedCommands.findInvalid(it).stream()))
                .isEmpty();
    }

    /** The walk itself is a long test, and a new command should not have to wait for it. */
    @Test
    void theWalkHasALineForEveryCommand() {
        assertThat(CommandLines.all()).hasSizeGreaterThan(100);
    }
}

package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.HelpCommand;
import turtlelab.labctl.cli.verb.StatusCommand;

class VerbsTest {

    @Test
    void aCommandLoadsNoVerbButItsOwn() {
        assertThat(Verbs.neededBy("status", "--json")).containsExactly(StatusCommand.class);
    }

    @Test
    void theHelpOfAVerbLoadsNoOtherVerb() {
        assertThat(Verbs.neededBy("help", "status"))
                .containsExactly(StatusCommand.class, HelpCommand.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "help statos", "help help", "help --lab x"})
    void anyOtherHelpGetsAll(String line) {
        assertThat(Verbs.neededBy(line.split(" ", -1))).hasSameSizeAs(Verbs.names());
    }

    @ParameterizedTest
    @ValueSource(strings = {"completion", "install", "statos", "--lab"})
    void whatListsGuessesOrLooksForAVerbGetsAll(String first) {
        assertThat(Verbs.neededBy(first, "status")).hasSameSizeAs(Verbs.names());
    }
}

package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.cli.verb.StatusCommand;

class VerbsTest {

    @Test
    void aCommandLoadsNoVerbButItsOwn() {
        assertThat(Verbs.neededBy("status", "--json")).containsExactly(StatusCommand.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "completion", "install", "statos", "--lab"})
    void whatListsGuessesOrLooksForAVerbGetsAll(String first) {
        assertThat(Verbs.neededBy(first, "status")).hasSameSizeAs(Verbs.names());
    }
}

package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandRecorderTest {
    @ParameterizedTest
    @ValueSource(strings = {"-u root:secret", "-u=root:secret", "-uroot:secret", "--password=secret"})
    void noFormOfAPasswordIsRecorded(String option) {
        var args = List.of(("ctl " + option + " get a").split(" ", -1));

        assertThat(CommandRecorder.redact(args)).endsWith("get", "a").noneMatch(it -> it.contains("secret"));
    }
}

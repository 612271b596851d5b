package turtlelab.drivers.exec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellCommandTest {

    @Test
    void aCommandIsShownReadyToPaste() {
        assertThat(ShellCommand.of("sh", "-c", "echo it's $X", "a=1").commandLine())
                .isEqualTo("sh -c 'echo it'\\''s $X' a=1");
    }
}

package turtlelab.features.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.features.base.Waits;
import turtlelab.labctl.lab.Signal;

class ProcessGroupIT {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    private static ProcessGroup start(String script) {
        return ProcessGroup.start(ShellCommand.of("sh", "-c", script).with(System.getenv()));
    }

    /** A killed orphan stays listed, without a command, until it is reaped. */
    private static boolean hasEnded(ProcessGroup printedItsPid) {
        long pid = Long.parseLong(printedItsPid.output().strip());
        return Waits.until(
                TIMEOUT,
                () -> ProcessHandle.of(pid).flatMap(it -> it.info().command()).isEmpty());
    }

    @Test
    void childrenEndWithTheCommand() {
        try (var command = start("sleep 600 & echo $!; exit 3")) {
            assertThat(command.await(TIMEOUT)).hasValue(3);
            assertThat(hasEnded(command)).isTrue();
        }
    }

    @Test
    void closingKillsAPausedCommandAndItsChildren() {
        var command = start("sleep 600 & echo $!; wait");
        assertThat(Waits.until(TIMEOUT, () -> command.output().endsWith("\n"))).isTrue();
        command.signal(Signal.STOP);

        command.close();

        assertThat(command.await(TIMEOUT)).hasValue(137);
        assertThat(hasEnded(command)).isTrue();
    }

    @Test
    void onlyTheEndOfALongOutputIsKept() {
        try (var command = start("yes | head -c 3000000; echo end")) {
            assertThat(command.await(TIMEOUT)).hasValue(0);
            assertThat(command.output()).hasSize(OutputTail.MAX_BYTES).endsWith("y\nend\n");
            assertThat(command.outputFrom(0).isTruncated()).isTrue();
        }
    }
}

package turtlelab.labctl.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.Clock;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.render.ExitCodes;

class ViewCommandTest {
    @TempDir
    Path folder;

    /** A clock that advances only by the command's own pauses, so a stalled machine cannot use up {@code --for}. */
    private static final class CommandClock implements Clock {
        private final Thread command = Thread.currentThread();
        private final AtomicLong nanos = new AtomicLong();

        @Override
        public long nanos() {
            return nanos.get();
        }

        @Override
        public void pause(Duration length) throws InterruptedException {
            SYSTEM.pause(length);
            if (Thread.currentThread().equals(command)) {
                nanos.addAndGet(length.toNanos());
            }
        }
    }

    private LabctlRun view(String line) {
        var words = ("view " + line).split(" ", -1);
        return LabctlRun.labctl(folder, new RecordingDriver(), new CommandClock(), words);
    }

    @Test
    void withoutALabItSaysSoAndLeavesNothing() {
        var view = view("--terminal --for 300ms");

        assertThat(view.out()).matches("\\d\\d:\\d\\d:\\d\\d No lab exists.\n");
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    @Test
    void aPortThatIsTakenIsNamed() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var view = view("--port " + taken.getLocalPort());

            assertThat(view.exitCode()).isEqualTo(ExitCodes.UNAVAILABLE);
            assertThat(view.err()).contains("port " + taken.getLocalPort()).hasLineCount(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"--terminal --json, choose one", "--json --port 1, choose one", "--port 70000, 65535"})
    void optionsThatMakeNoSenseAreRefused(String options, String fix) {
        var view = view(options);

        assertThat(view.exitCode()).isEqualTo(ExitCodes.USAGE);
        assertThat(view.err()).contains(fix);
    }

    @Test
    void controlCharactersInKeysAreEscaped() {
        assertThat(TerminalView.escape("a\033[2J\n" + Character.toString(0x202e) + "ü"))
                .isEqualTo("a\\u001b[2J\\u000a\\u202eü");
    }
}

package turtlelab.drivers.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;

class LocalShellIT {

    @TempDir
    Path folder;

    private final LocalShell shell = new LocalShell(TestTimeouts.ofSeconds(10));

    @Test
    void outputAndExitCodeAreKept() {
        var output = shell.run(ShellCommand.of("sh", "-c", "echo out; echo err >&2; exit 3"));
        assertThat(output).isEqualTo(new ShellOutput(3, "out\n", "err\n"));
    }

    @Test
    void aCommandFindsItsEnvironmentAndItsFolder() {
        var command = ShellCommand.of("sh", "-c", "echo $COLOUR; pwd")
                .with(Map.of("COLOUR", "green"))
                .in(folder);
        assertThat(shell.expect(command)).isEqualTo("green\n" + folder + "\n");
    }

    @Test
    void aFailureCarriesTheCommandAndItsOutput() {
        assertThatThrownBy(() -> shell.expect(ShellCommand.of("sh", "-c", "echo no >&2; exit 1")))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("sh -c 'echo no >&2; exit 1'")
                .hasMessageEndingWith("no");
    }

    @Test
    void aCommandThatTimesOutIsKilled() {
        var impatient = new LocalShell(Duration.ofMillis(50));
        assertThatThrownBy(() -> impatient.run(ShellCommand.of("sleep", "60")))
                .hasMessageContaining("did not end within");
    }

    @Test
    void aProgramThatIsNotThereIsNamed() {
        assertThatThrownBy(() -> shell.run(ShellCommand.of("no-such-program"))).hasMessageContaining("no-such-program");
    }

    @Test
    void followedLinesArriveOneByOne() throws InterruptedException {
        var lines = new ArrayList<String>();
        int exit = shell.follow(ShellCommand.of("sh", "-c", "echo a; echo b >&2; exit 2"), lines::add);
        assertThat(lines).containsExactly("a", "b");
        assertThat(exit).isEqualTo(2);
    }

    @Test
    void aStreamedLineArrivesWhileTheCommandStillRuns() throws InterruptedException {
        var lines = new ArrayList<String>();
        var script = "echo a; echo no >&2; until [ -e seen ]; do sleep 0.01; done; echo b; exit 2";
        var output = shell.stream(ShellCommand.of("sh", "-c", script).in(folder), line -> {
            lines.add(line);
            shell.write(NodePath.ofHost(folder.resolve("seen")), line);
        });
        assertThat(lines).containsExactly("a", "b");
        assertThat(output).isEqualTo(new ShellOutput(2, "", "no\n"));
    }

    @Test
    void aLineWithoutAnEndArrivesInPieces() throws InterruptedException {
        var pieces = new ArrayList<Integer>();
        var zeros = 3 * LineSplitter.MAX_LINE_LENGTH + 1;
        shell.stream(ShellCommand.of("head", "-c", "" + zeros, "/dev/zero"), piece -> pieces.add(piece.length()));
        assertThat(pieces)
                .containsExactly(
                        LineSplitter.MAX_LINE_LENGTH, LineSplitter.MAX_LINE_LENGTH, LineSplitter.MAX_LINE_LENGTH, 1);
    }

    @Test
    void aCommandOverTheOutputLimitIsKilledAndReported() {
        assertThatThrownBy(() -> shell.run(ShellCommand.of("yes")))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage("command failed: yes: it wrote more than 16 MiB");
    }

    /** For example out of memory: the command would block on its pipe, and the caller with it. */
    @Test
    void aReadFailureKillsTheCommandAndIsReported() {
        assertThatThrownBy(() -> shell.stream(ShellCommand.of("yes"), _ -> {
                    throw new AssertionError("no room");
                }))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("no room");
    }

    @Test
    void aClosedConsumerKillsTheCommandWithoutAnError() throws InterruptedException {
        var output = shell.stream(ShellCommand.of("yes"), _ -> {
            throw new UncheckedIOException(new IOException("nobody reads on"));
        });
        assertThat(output.succeeded()).isFalse();
    }

    @Test
    void aWrittenFileHasTheWholeText() {
        var file = folder.resolve("conf");
        shell.write(NodePath.ofHost(file), "one\n");
        shell.write(NodePath.ofHost(file), "two\n");
        assertThat(file).hasContent("two\n");
        assertThat(folder).isDirectoryNotContaining("glob:**.new");
    }
}

package turtlelab.drivers.local;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.host.ProcessIdentity;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;

/** Tests with real processes: a shell that prints and then waits. */
class LocalDriverIT {

    private static final NodeSpec TURTLE = new NodeSpec("turtle1", "127.0.0.12", "127.0.0.12");

    @TempDir
    Path state;

    private LocalDriver driver;

    @BeforeEach
    void create() {
        driver = new LocalDriver(state);
        driver.create(List.of(TURTLE), _ -> {});
    }

    @AfterEach
    void tearDown() {
        driver.process(TURTLE).ifPresent(process -> signal("KILL", process.pid()));
    }

    private void launchDaemon() {
        driver.launch(
                TURTLE,
                ShellCommand.of("sh", "-c", "echo out $COLOUR; echo err >&2; read x; exec sleep 600")
                        .with(Map.of("COLOUR", "green")));
    }

    private void signal(String signal, long pid) {
        driver.shell(TURTLE).expect(ShellCommand.of("/bin/sh", "-c", "kill -" + signal + " " + pid));
    }

    @Test
    void aLaunchedDaemonIsFoundAtOnce() {
        launchDaemon();
        assertThat(driver.process(TURTLE)).isPresent();
        assertThat(driver.process(TURTLE).orElseThrow().residentBytes()).isPositive();
    }

    @Test
    void anotherLabctlFindsTheDaemonTooAndLaunchesNoSecond() {
        launchDaemon();
        var first = driver.process(TURTLE);
        driver = new LocalDriver(state);
        launchDaemon();
        assertThat(driver.process(TURTLE).map(NodeProcess::pid)).isPresent().isEqualTo(first.map(NodeProcess::pid));
    }

    @Test
    void theDaemonHasALogOfBothStreamsAndNothingToRead() {
        launchDaemon();
        var log = driver.location(TURTLE).log().onHost();
        assertThat(log).hasFileName("turtle1.log");
        eventually("the log has both streams", () -> Files.readString(log), "out green\nerr\n"::equals);
    }

    /** As every JVM does for a moment while it starts. */
    @Test
    void aDaemonThatWorksInAnotherFolderIsStillFound() {
        driver.launch(TURTLE, ShellCommand.of("sh", "-c", "cd / && echo moved && exec sleep 600"));
        eventually(
                "the daemon has moved",
                () -> Files.readString(driver.location(TURTLE).log().onHost()),
                "moved\n"::equals);
        assertThat(driver.process(TURTLE)).isPresent();
    }

    @Test
    void theDaemonLeadsASessionOfItsOwn() {
        launchDaemon();
        long pid = driver.process(TURTLE).orElseThrow().pid();
        var stat = Path.of("/proc/" + pid + "/stat");
        eventually(
                "the daemon leads its session",
                () -> Files.readString(stat),
                it -> it.matches("(?s).*\\) . \\d+ \\d+ " + pid + " .*"));
    }

    @Test
    void aReusedPidIsNotOurDaemon() throws IOException {
        var home = state.resolve("turtle1");
        var stranger =
                new ProcessBuilder("sleep", "600").directory(home.toFile()).start();
        try {
            var stat = Files.readString(Path.of("/proc/" + stranger.pid() + "/stat"));
            long start = ProcessIdentity.parse(stat).orElseThrow().identity().startTicks();
            record(new ProcessIdentity(stranger.pid(), start));
            assertThat(driver.process(TURTLE)).isPresent();
            record(new ProcessIdentity(stranger.pid(), start - 1));
            assertThat(driver.process(TURTLE)).isEmpty();
        } finally {
            stranger.destroyForcibly();
        }
    }

    /** Without {@code /proc}, only the PID file shows which lab owns the process. */
    @Test
    void aRecordKnowsTheFolderThatItWasMadeIn() throws IOException {
        var process = new ProcessIdentity(4711, 42);
        var home = state.resolve("turtle1");
        var record = Files.writeString(home.resolve("pid"), PidFile.format(process, home));
        var copy =
                Files.copy(record, Files.createDirectory(state.resolve("copy")).resolve("pid"));
        assertThat(new PidFile(record).isCopied()).isFalse();
        assertThat(new PidFile(copy).isCopied()).isTrue();
        assertThat(ProcessIdentity.parse(Files.readString(copy)))
                .map(ProcessIdentity.Stat::identity)
                .contains(process);
    }

    private void record(ProcessIdentity process) throws IOException {
        var home = state.resolve("turtle1");
        Files.writeString(home.resolve("pid"), PidFile.format(process, home));
    }

    @Test
    void aStoppedDaemonIsPausedAndAKilledOneIsGone() {
        launchDaemon();
        long pid = driver.process(TURTLE).orElseThrow().pid();
        signal("STOP", pid);
        eventually("the daemon is paused", () -> driver.process(TURTLE).orElseThrow(), NodeProcess::paused);
        signal("KILL", pid);
        eventually("the daemon is gone", () -> driver.process(TURTLE), Optional::isEmpty);
    }

    @Test
    void destroyLeavesNothingAndMayBeRepeated() throws IOException {
        launchDaemon();
        tearDown();
        driver.destroy(List.of(TURTLE));
        driver.destroy(List.of(TURTLE));
        assertThat(state).isEmptyDirectory();
    }
}

package turtlelab.features.hosting;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.lab.SharedFile;

/** A trainer's {@code labctl room serve --host-labs} in a folder of its own. */
public final class ClassHost implements AutoCloseable {
    private static final Pattern LINK = Pattern.compile("Participants open: (\\S+)\\n(?s:.*)Your own page: (\\S+)\\n");

    private final CommandLineLab lab;
    private final Path folder;
    private final String command;
    private Process server;

    /** Starts the server by this shell command, and waits for its links. */
    public ClassHost(Path folder, String command) throws IOException, InterruptedException {
        this.folder = folder;
        this.command = command;
        lab = new CommandLineLab(folder);
        var timeout = TestTimeouts.ofSeconds(20).toSeconds() + "s";
        lab.export("ETCDCTL_DIAL_TIMEOUT", timeout);
        lab.export("ETCDCTL_COMMAND_TIMEOUT", timeout);
        server = start();
    }

    private Process start() throws IOException, InterruptedException {
        var started = lab.startScript("exec " + command, "served");
        eventually(
                "the server prints its links",
                this::output,
                it -> !started.isAlive() || LINK.matcher(it).find());
        assertThat(started.isAlive()).as(this::output).isTrue();
        return started;
    }

    /** The trainer's terminal. */
    public CommandLineLab terminal() {
        return lab;
    }

    public String output() {
        return SharedFile.read(folder.resolve("served")).orElse("");
    }

    public URI link() {
        return URI.create(
                LINK.matcher(output()).results().findFirst().orElseThrow().group(1));
    }

    public URI trainersPage() {
        return URI.create(
                LINK.matcher(output()).results().findFirst().orElseThrow().group(2));
    }

    ProcessHandle process() {
        return server.toHandle();
    }

    /** The server and every process whose command line or variables name its folder. */
    List<ProcessHandle> listProcesses() {
        return ProcessHandle.allProcesses()
                .filter(it -> it.pid() == server.pid() || namesSeats(it))
                .toList();
    }

    /** Waits until only the server is left. */
    void awaitNoLab() {
        eventually("all labs have ended", this::listProcesses, it -> it.size() == 1);
    }

    private boolean namesSeats(ProcessHandle process) {
        try {
            var own = Path.of("/proc/" + process.pid());
            return (Files.readString(own.resolve("cmdline"), ISO_8859_1)
                            + Files.readString(own.resolve("environ"), ISO_8859_1))
                    .contains(folder + "/.lab-room/seats");
        } catch (IOException _) {
            return false; // it has ended, or is another user's
        }
    }

    public void killAndRestart() throws IOException, InterruptedException {
        server.destroyForcibly().waitFor();
        server = start();
    }

    void stopAndRestart() throws IOException, InterruptedException {
        close();
        server = start();
    }

    /** Ends the room as Ctrl-C does, which must leave no process. */
    @Override
    public void close() throws InterruptedException {
        server.destroy();
        assertThat(server.waitFor(TestTimeouts.ofSeconds(150))).as(this::output).isTrue();
        var left = listProcesses().stream().filter(ProcessHandle::isAlive).toList();
        var lines = left.stream().map(it -> it.info().commandLine().orElse("?")).toList();
        left.forEach(ProcessHandle::destroyForcibly);
        assertThat(lines).as(this::output).isEmpty();
    }
}

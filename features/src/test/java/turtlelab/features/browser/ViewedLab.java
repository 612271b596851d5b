package turtlelab.features.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openqa.selenium.io.FileHandler;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.labctl.lab.ProgramLocator;

/** A lab on its own seat and its {@code labctl view}, both driven through the command line. */
final class ViewedLab {
    private static final String SEAT = "87";
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(120);
    private static final Duration CALL_TIMEOUT = TestTimeouts.ofSeconds(10);
    private static final Pattern ADDRESS = Pattern.compile("http://\\S+#token=\\w{32}");

    private final Path folder;
    private final List<Process> servers = new ArrayList<>();

    /** Begins without a lab and without a lesson, whatever an earlier run has left. */
    ViewedLab() throws IOException, InterruptedException {
        var home = ProgramLocator.home().orElseThrow();
        folder = home.resolve("features/target/viewed");
        if (Files.exists(folder.resolve(".lab-" + SEAT))) {
            run("down");
        }
        FileHandler.delete(folder.toFile());
        Files.copy(home.resolve("lab.yaml"), Files.createDirectories(folder).resolve("lab.yaml"));
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String... args) throws IOException, InterruptedException {
        var outputFile = folder.resolve("said");
        var process = start(outputFile, args);
        boolean ended = process.waitFor(TIMEOUT);
        process.destroyForcibly();
        assertThat(ended && process.exitValue() == 0)
                .as(() -> "labctl " + String.join(" ", args) + ": " + read(outputFile))
                .isTrue();
        return read(outputFile);
    }

    /** Starts the view, on any port if that is 0, and returns the address that it prints. */
    URI startView(int port) throws IOException {
        return serve("view", "--no-open", "--port", String.valueOf(port));
    }

    /** Opens a room on any port, and returns the address of the trainer's page. */
    URI startRoom() throws IOException {
        return serve("room", "serve", "--no-open", "--port", "0");
    }

    /** Stops the view, and the room if one is open. */
    void stopServers() throws InterruptedException {
        servers.forEach(Process::destroy);
        for (var server : servers) {
            assertThat(server.waitFor(TIMEOUT)).as("the server of a page ends").isTrue();
        }
        servers.clear();
    }

    private URI serve(String... args) throws IOException {
        var outputFile = folder.resolve(args[0]);
        servers.add(start(outputFile, args));
        eventually("labctl " + args[0] + " prints its address", () -> read(outputFile), ADDRESS.asPredicate());
        return URI.create(ADDRESS.matcher(read(outputFile))
                .results()
                .findFirst()
                .orElseThrow()
                .group());
    }

    private Process start(Path outputFile, String... args) throws IOException {
        var labctl = BuiltPrograms.program("labctl/bin/labctl").toString();
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of(labctl), Stream.of(args)).toList());
        builder.environment().put("LAB_SEAT", SEAT);
        // The default timeout may be too short while a browser runs.
        if (args[0].equals("ctl") || args[0].equals("view")) {
            builder.environment().put("ETCDCTL_DIAL_TIMEOUT", CALL_TIMEOUT.toSeconds() + "s");
            builder.environment().put("ETCDCTL_COMMAND_TIMEOUT", CALL_TIMEOUT.toSeconds() + "s");
        }
        return builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(outputFile.toFile())
                .start();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

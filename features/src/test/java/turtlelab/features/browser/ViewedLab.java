package turtlelab.features.browser;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.openqa.selenium.support.ui.FluentWait;
import turtlelab.features.stage.Built;
import turtlelab.features.stage.Patience;
import turtlelab.labctl.lab.Programs;

/**
 * A lab on its own seat and its {@code labctl view}, both driven through the command line.
 */
final class ViewedLab {
    private static final String SEAT = "87";
    private static final Duration LIMIT = Patience.ofSeconds(120);
    private static final Duration CALL = Patience.ofSeconds(10);
    private static final Pattern ADDRESS = Pattern.compile("http://\\S+#token=\\w{32}");

    private final Path folder;
    private final List<Process> servers = new ArrayList<>();

    /** Begins without a lab and without a lesson, whatever an earlier run has left. */
    ViewedLab() throws IOException, InterruptedException {
        var home = Programs.home().orElseThrow();
        folder = home.resolve("features/target/viewed");
        if (Files.exists(folder.resolve(".lab-" + SEAT))) {
            type("down");
        }
        FileHandler.delete(folder.toFile());
        Files.copy(home.resolve("lab.yaml"), Files.createDirectories(folder).resolve("lab.yaml"));
    }

    /**
 * Runs a command that must succeed, and returns its output.
 */
    String type(String... words) throws IOException, InterruptedException {
        var said = folder.resolve("said");
        var process = start(said, words);
        boolean ended = process.waitFor(LIMIT);
        process.destroyForcibly();
        assertThat(ended && process.exitValue() == 0)
                .as(() -> "labctl " + String.join(" ", words) + ": " + read(said))
                .isTrue();
        return read(said);
    }

    /** Starts the view, on any port if that is 0, and returns the address that it prints. */
    URI startView(int port) throws IOException {
        return serve("view", "--no-open", "--port", String.valueOf(port));
    }

    /** Opens a room on any port, and returns the address of the teacher's page. */
    URI startRoom() throws IOException {
        return serve("room", "serve", "--no-open", "--port", "0");
    }

    /**
 * Stops the view, and the room if one is open.
 */
    void endPages() throws InterruptedException {
        servers.forEach(Process::destroy);
        for (var server : servers) {
            assertThat(server.waitFor(LIMIT)).as("the server of a page ends").isTrue();
        }
        servers.clear();
    }

    private URI serve(String... words) throws IOException {
        var said = folder.resolve(words[0]);
        servers.add(start(said, words));
        new FluentWait<>(said)
                .withTimeout(LIMIT)
                .pollingEvery(Duration.ofMillis(100))
                .withMessage(() -> "labctl " + words[0] + " says: " + read(said))
                .until(file -> ADDRESS.matcher(read(file)).find());
        return URI.create(ADDRESS.matcher(read(said)).results().findFirst().orElseThrow().group());
    }

    private Process start(Path said, String... words) throws IOException {
        var labctl = Built.program("labctl/bin/labctl").toString();
        var builder =
                new ProcessBuilder(Stream.concat(Stream.of(labctl), Stream.of(words)).toList());
        builder.environment().put("LAB_SEAT", SEAT);
        if (words[0].equals("ctl")) { // the default timeout may be too short while a browser runs
            builder.environment().put("ETCDCTL_DIAL_TIMEOUT", CALL.toSeconds() + "s");
            builder.environment().put("ETCDCTL_COMMAND_TIMEOUT", CALL.toSeconds() + "s");
        }
        return builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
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

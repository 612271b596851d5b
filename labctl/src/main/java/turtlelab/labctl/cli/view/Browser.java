package turtlelab.labctl.cli.view;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.Tools;
import turtlelab.labctl.cli.open.Session;

/**
 * Opens a page in the user's browser. The address goes by way of a file that only they can read:
 * every user of a machine can see the words of a command, and so would see the token.
 */
public final class Browser implements AutoCloseable {
    private static final String FORWARD =
            "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=%s\"><title>Turtle"
                    + " Lab</title>";

    private final Session session;
    private Optional<Path> forward = Optional.empty();

    public Browser(Session session) {
        this.session = session;
    }

    /** Returns whether there was anybody to ask. */
    public boolean open(URI page) {
        var opener = opener();
        if (opener.isEmpty() || !session.terminal().live()) {
            return false;
        }
        try {
            var file = Files.createTempFile("turtle-view", ".html");
            file.toFile().deleteOnExit();
            forward = Optional.of(Files.writeString(file, FORWARD.formatted(page)));
            new ProcessBuilder(opener.get(), file.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private Optional<String> opener() {
        var environment = session.environment();
        if (System.getProperty("os.name", "").startsWith("Mac")) {
            return Optional.of("open");
        }
        return Optional.of("xdg-open")
                .filter(
                        _ ->
                                Stream.of("DISPLAY", "WAYLAND_DISPLAY")
                                        .anyMatch(environment::containsKey))
                .filter(it -> Tools.lacking(environment, it).isEmpty());
    }

    @Override
    public void close() {
        forward.ifPresent(file -> file.toFile().delete());
    }
}

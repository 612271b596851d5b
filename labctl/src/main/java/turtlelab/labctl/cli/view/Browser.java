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
 * An opener of pages in the user's browser. The URL is passed in a file that only the user can read, since command-line arguments, and so the token, are visible to all local users.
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

    /**
 * Returns whether a browser was launched.
 */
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

package turtlelab.labctl.cli.view;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.common.host.ProcessCommands;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.Terminal;

/**
 * An opener of pages in the user's browser. The URL is passed in a file that only the user can
 * read, since command-line arguments, and so the token, are visible to all local users.
 */
public final class BrowserOpener implements AutoCloseable {
    private static final String REDIRECT_PAGE =
            "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=%s\"><title>Turtle Lab</title>";

    private final CliSession session;
    private Optional<Path> redirectFile = Optional.empty();

    public BrowserOpener(CliSession session) {
        this.session = session;
    }

    /** Returns whether a browser was launched. */
    public boolean open(URI page) {
        var opener = ProcessCommands.fileOpener(session.environment());
        if (opener.isEmpty() || !(session.terminal().live() || Terminal.isOutput(session.streams()))) {
            return false;
        }
        try {
            var file = Files.createTempFile("turtle-view", ".html");
            file.toFile().deleteOnExit();
            redirectFile = Optional.of(Files.writeString(file, REDIRECT_PAGE.formatted(page)));
            new ProcessBuilder(opener.get(), file.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        redirectFile.ifPresent(file -> file.toFile().delete());
    }
}

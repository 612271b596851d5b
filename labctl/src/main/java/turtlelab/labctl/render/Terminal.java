package turtlelab.labctl.render;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/**
 * The capabilities of the user's terminal.
 *
 * @param live stderr is a terminal, where lines can be rewritten
 * @param colours stdout is a terminal and colours are not disabled (see no-color.org)
 * @param width of the terminal in columns; effectively unlimited for a pipe
 */
public record Terminal(boolean live, boolean colours, int width) {

    private static final int UNLIMITED_WIDTH = 10_000;
    private static final int DEFAULT_WIDTH = 80;
    private static final int MIN_WIDTH = 40;

    /** No terminal: all output goes to files and pipes. */
    public static Terminal none() {
        return new Terminal(false, false, UNLIMITED_WIDTH);
    }

    /** The terminal behind these streams, if there is one. */
    public static Terminal of(StdStreams streams, Map<String, String> environment) {
        if (!streams.areInheritable() || "dumb".equals(environment.get("TERM"))) {
            return none();
        }
        boolean out = isTerminal(1);
        boolean err = isTerminal(2);
        boolean colours = out && environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new Terminal(err, colours, out || err ? columns(environment) : UNLIMITED_WIDTH);
    }

    /** Whether results go to a terminal, and not into a file or a pipe. */
    public static boolean isOutput(StdStreams streams) {
        return streams.areInheritable() && isTerminal(1);
    }

    /** The progress display that suits this terminal. */
    public ProgressReporter progress(StdStreams streams) {
        return live ? new LiveProgress(streams.err(), width) : new PlainProgress(streams.err());
    }

    private static boolean isTerminal(int descriptor) {
        try {
            var target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
        } catch (IOException _) { // no /proc: Java only knows of stdin and stdout together
            return Optional.ofNullable(System.console())
                    .filter(Console::isTerminal)
                    .isPresent();
        }
    }

    private static int columns(Map<String, String> environment) {
        var configured = environment.get("COLUMNS");
        var text = configured == null ? size() : configured;
        return text.matches("[0-9]{1,4}") ? Math.max(MIN_WIDTH, Integer.parseInt(text)) : DEFAULT_WIDTH;
    }

    /** The terminal's width according to stty. */
    private static String size() {
        var shell = new LocalShell(Duration.ofSeconds(2));
        try {
            var output = shell.run(ShellCommand.of("/bin/sh", "-c", "stty size </dev/tty"));
            return output.out().strip().replaceAll("^[0-9]+ ", "");
        } catch (CommandFailedException _) {
            return "";
        }
    }
}

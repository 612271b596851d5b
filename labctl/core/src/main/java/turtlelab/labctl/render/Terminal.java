package turtlelab.labctl.render;

import java.util.Map;
import turtlelab.common.base.StdStreams;
import turtlelab.common.host.HostTerminal;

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
        if (!streams.areInheritable() || !HostTerminal.understandsAnsi(environment)) {
            return none();
        }
        boolean out = HostTerminal.isTerminal(HostTerminal.STDOUT);
        boolean err = HostTerminal.isTerminal(HostTerminal.STDERR);
        boolean colours = out && environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new Terminal(err, colours, out || err ? columns(environment) : UNLIMITED_WIDTH);
    }

    /** Whether results go to a terminal, and not into a file or a pipe. */
    public static boolean isOutput(StdStreams streams) {
        return streams.areInheritable() && HostTerminal.isTerminal(HostTerminal.STDOUT);
    }

    /** The width at which to wrap running text: the terminal's, or 80 columns for a pipe. */
    public int proseWidth() {
        return width == UNLIMITED_WIDTH ? DEFAULT_WIDTH : width;
    }

    /** The progress display that suits this terminal. */
    public ProgressReporter progress(StdStreams streams) {
        return live ? new LiveProgress(streams.err(), width) : new PlainProgress(streams.err());
    }

    private static int columns(Map<String, String> environment) {
        var configured = environment.get("COLUMNS");
        var text = configured == null ? HostTerminal.queryColumns() : configured;
        return text.matches("[0-9]{1,4}") ? Math.max(MIN_WIDTH, Integer.parseInt(text)) : DEFAULT_WIDTH;
    }
}

package turtlelab.common.host;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** What the host reveals about the terminal behind this process's standard streams. */
public final class HostTerminal {
    public static final int STDIN = 0;
    public static final int STDOUT = 1;
    public static final int STDERR = 2;

    private HostTerminal() {}

    /** Whether the stream is a terminal. Without {@code /proc}, Java knows that only of stdin and stdout together. */
    public static boolean isTerminal(int descriptor) {
        var target = ProcFs.readLink(ProcFs.ofSelf("fd/" + descriptor));
        if (target.isEmpty()) {
            return Optional.ofNullable(System.console())
                    .filter(Console::isTerminal)
                    .isPresent();
        }
        return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
    }

    /** Whether stderr has a reader of its own: it goes neither to a terminal nor to where stdout goes. */
    public static boolean isErrSeparate() {
        try {
            return !isTerminal(STDERR) && !Files.isSameFile(Path.of("/dev/fd/1"), Path.of("/dev/fd/2"));
        } catch (IOException _) {
            return true;
        }
    }

    /** Whether the terminal understands ANSI sequences. The classic console of Windows prints them as text. */
    public static boolean understandsAnsi(Map<String, String> environment) {
        if ("dumb".equals(environment.get("TERM"))) {
            return false;
        }
        return !HostSystem.isWindows()
                || environment.containsKey("WT_SESSION")
                || environment.containsKey("TERM_PROGRAM");
    }

    /** The terminal's width as stty prints it; empty on a host without stty. */
    public static String queryColumns() {
        try {
            return HostQuery.run("/bin/sh", "-c", "stty size </dev/tty").replaceAll("^[0-9]+ ", "");
        } catch (IOException _) {
            return "";
        }
    }
}

package turtlelab.drivers.local;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/** A lookup of socket owners with {@code lsof}, for systems without {@code /proc} such as macOS. */
public final class Lsof {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private Lsof() {}

    /** The processes with a socket in this state that has this very address at one end. */
    public static List<Long> pids(InetSocketAddress address, String state) {
        var where = "-iTCP@%s:%d".formatted(address.getHostString(), address.getPort());
        return list("-sTCP:" + state, where);
    }

    /** The processes that have a file open below this folder. */
    static List<Long> pidsUsing(Path folder) {
        return list("+D", folder.toString());
    }

    private static List<Long> list(String option, String selector) {
        try {
            return new LocalShell(TIMEOUT)
                    .run(ShellCommand.of("lsof", "-nP", "-t", option, selector))
                    .out()
                    .lines()
                    .filter(line -> line.matches("[0-9]{1,18}"))
                    .map(Long::valueOf)
                    .toList();
        } catch (CommandFailedException _) { // lsof is not installed
            return List.of();
        }
    }
}

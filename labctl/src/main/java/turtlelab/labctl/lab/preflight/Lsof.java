package turtlelab.labctl.lab.preflight;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/** A lookup of socket owners with {@code lsof}, for systems without {@code /proc} such as macOS. */
final class Lsof {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private Lsof() {}

    /** The processes with a socket in this state that has this very address at one end. */
    static List<Long> pids(InetSocketAddress address, String state) {
        var where = "-iTCP@%s:%d".formatted(address.getHostString(), address.getPort());
        try {
            return new LocalShell(TIMEOUT)
                    .run(ShellCommand.of("lsof", "-nP", "-t", "-sTCP:" + state, where))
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

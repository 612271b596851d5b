package turtlelab.common.host;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/** A lookup of socket owners with {@code lsof}, for systems without {@code /proc} such as macOS. */
public final class Lsof {

    private Lsof() {}

    /** The processes with a socket in this state that has this very address at one end. */
    public static List<Long> pids(InetSocketAddress address, String state) {
        var where = "-iTCP@%s:%d".formatted(address.getHostString(), address.getPort());
        return list("-sTCP:" + state, where);
    }

    /** The processes that have a file open below this folder. */
    public static List<Long> pidsUsing(Path folder) {
        return list("+D", folder.toString());
    }

    private static List<Long> list(String option, String selector) {
        try {
            return HostQuery.run("lsof", "-nP", "-t", option, selector)
                    .lines()
                    .filter(line -> line.matches("[0-9]{1,18}"))
                    .map(Long::valueOf)
                    .toList();
        } catch (IOException _) { // lsof is not installed
            return List.of();
        }
    }
}

package turtlelab.drivers.local;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.common.host.Lsof;
import turtlelab.common.host.ProcSockets;
import turtlelab.common.host.ProcessTable;
import turtlelab.drivers.api.NodeProcess;

/**
 * The socket that accepts the connections to a local address, as far as the system reveals it.
 *
 * @param process empty if it is another user's
 * @param user the ID of that user; empty if unknown
 * @param isWildcard whether it listens on all addresses
 */
public record PortListener(Optional<ProcessHandle> process, String user, boolean isWildcard) {
    private static final String LISTENING = "0A";

    /** The listener on this address or on the wildcard address. */
    public static Optional<PortListener> at(InetSocketAddress address) {
        if (!ProcSockets.areListed()) {
            return Lsof.pids(address, "LISTEN").stream()
                    .findFirst()
                    .map(it -> new PortListener(ProcessHandle.of(it), "", false));
        }
        var here = "(.*%s|0+:%04X)".formatted(ProcSockets.encode(address), address.getPort());
        return ProcSockets.find(it -> it.state().equals(LISTENING) && it.local().matches(here))
                .map(PortListener::of);
    }

    private static PortListener of(ProcSockets.Row socket) {
        var process = ProcessHandle.allProcesses()
                .filter(it -> socket.isHeldBy(it.pid()))
                .findFirst();
        return new PortListener(process, socket.user(), socket.local().matches("0+:.*"));
    }

    /** Whether a child of this process holds the socket, or a process of this user that has just closed it. */
    public boolean mayBeInherited() {
        if (process.isPresent()) {
            return process.get().parent().equals(Optional.of(ProcessHandle.current()));
        }
        return ProcSockets.isOwnUser(user);
    }

    /** The listening process, if it has a file open below this folder. */
    public Optional<NodeProcess> processUsing(Path folder) {
        return process.map(ProcessHandle::pid)
                .filter(pid -> uses(pid, folder))
                .flatMap(ProcessTable.OF_HOST::lookup)
                .flatMap(it -> NodeProcess.findOnHost(it.identity()));
    }

    private static boolean uses(long pid, Path folder) {
        if (!ProcSockets.areListed()) {
            return Lsof.pidsUsing(folder).contains(pid);
        }
        try {
            var prefix = folder.toRealPath() + "/";
            return ProcSockets.filesOf(pid).stream()
                    .anyMatch(it -> it.startsWith(prefix) && !it.endsWith(" (deleted)"));
        } catch (IOException _) { // the folder does not exist
            return false;
        }
    }
}

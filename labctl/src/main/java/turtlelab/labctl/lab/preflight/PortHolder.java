package turtlelab.labctl.lab.preflight;

import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The process that listens on a local port, as far as the system reveals it.
 *
 * @param name such as {@code process 4711 (turtled)}
 * @param fix how to free the port
 */
record PortHolder(String name, String fix) {

    private static final String LISTENING = "0A";

    /** The listener on this address or on the wildcard address. */
    static Optional<PortHolder> of(InetSocketAddress address) {
        if (!ProcSockets.areListed()) {
            return Lsof.pids(address, "LISTEN").stream()
                    .findFirst()
                    .flatMap(ProcessHandle::of)
                    .map(PortHolder::of);
        }
        var here = "(.*%s|0+:%04X)".formatted(ProcSockets.encode(address), address.getPort());
        return ProcSockets.find(it -> it.state().equals(LISTENING) && it.local().matches(here))
                .map(PortHolder::of);
    }

    private static PortHolder of(ProcSockets.Row socket) {
        var otherUser = "a process of another user (uid %s)".formatted(socket.user());
        return ProcessHandle.allProcesses()
                .filter(it -> socket.isHeldBy(it.pid()))
                .findFirst()
                .map(PortHolder::of)
                .orElseGet(() -> new PortHolder(otherUser, "ask them to stop it"));
    }

    private static PortHolder of(ProcessHandle process) {
        var name = "process %d (%s)".formatted(process.pid(), ProcessNames.of(process));
        return OtherLab.ofProcess(process.pid())
                .map(lab -> new PortHolder(name + " of the lab in " + lab.folder(), lab.stopCommand()))
                .orElseGet(() -> new PortHolder(name, "stop it (kill %d)".formatted(process.pid())));
    }
}

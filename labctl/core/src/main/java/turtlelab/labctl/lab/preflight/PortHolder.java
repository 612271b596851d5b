package turtlelab.labctl.lab.preflight;

import turtlelab.drivers.local.PortListener;

/**
 * The process that listens on a local port, as far as the system reveals it.
 *
 * @param name such as {@code process 4711 (turtled)}
 * @param fix how to free the port
 */
record PortHolder(String name, String fix) {

    static PortHolder of(PortListener listener) {
        var otherUser = "a process of another user (uid %s)".formatted(listener.user());
        return listener.process().map(PortHolder::of).orElseGet(() -> new PortHolder(otherUser, "ask them to stop it"));
    }

    private static PortHolder of(ProcessHandle process) {
        var name = "process %d (%s)".formatted(process.pid(), ProcessNames.of(process));
        return OtherLab.ofProcess(process.pid())
                .map(lab -> new PortHolder(name + " of the lab in " + lab.folder(), lab.stopCommand()))
                .orElseGet(() -> new PortHolder(name, "stop it (kill %d)".formatted(process.pid())));
    }
}

package turtlelab.labctl.lab;

import java.util.Optional;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProgramSearch;
import turtlelab.common.text.Printable;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.MachineDriver;

/**
 * A limit on the private memory of one node's process, set with {@code prlimit} on this host or on the node's machine.
 * Only the soft limit is lowered, since raising a hard one again would need root.
 */
public record MemoryLimiter(LiveLab lab, NodeSpec node) {
    private static final int NO_PRLIMIT = 10;

    /** Gets the process as $0, and the bytes as $1. Without them, the soft limit becomes the hard one. */
    private static final String SET_LIMIT = """
            command -v prlimit >/dev/null || exit %d
            limit=${1:-$(prlimit --pid "$0" --data --output HARD --noheadings --raw)}
            prlimit --pid "$0" --data="$limit:"
            """.formatted(NO_PRLIMIT);

    /** Containers are left out, since their image need not have prlimit. */
    public static boolean isPossibleIn(LiveLab lab) {
        return lab.driver() instanceof MachineDriver
                || (!lab.driver().hasInstalledDaemon()
                        && HostSystem.current() == HostSystem.LINUX
                        && ProgramSearch.of(System.getenv()).find("prlimit").isPresent());
    }

    /** Gives the process this limit in bytes, or none. It is no error if the process has just ended. */
    public void apply(NodeProcess process, Optional<Long> bytes) {
        var command = ShellCommand.of(
                "/bin/sh",
                "-c",
                SET_LIMIT,
                String.valueOf(process.pid()),
                bytes.map(String::valueOf).orElse(""));
        var output = lab.driver().shell(node).run(command);
        if (!output.succeeded()
                && lab.process(node).filter(it -> it.pid() == process.pid()).isPresent()) {
            throw LabException.unavailable(
                    output.exitCode() == NO_PRLIMIT
                            ? "it has no prlimit: install the package util-linux there"
                            : "prlimit fails: " + Printable.line(output.err().strip(), " "));
        }
    }
}

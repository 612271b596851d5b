package turtlelab.drivers.local;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.common.host.HostSystem;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;

/**
 * A driver that runs nodes as plain processes, each on its own loopback address or with its own
 * ports on 127.0.0.1. Needs no privileges and no tools.
 */
public final class LocalDriver implements Driver {

    public static final String NAME = "local";

    private final HostProcesses processes;
    private final Shell shell = new LocalShell(Duration.ofSeconds(10));

    /** Why no node can run on this host, with the alternatives; empty if nodes can. */
    public static Optional<String> unmetRequirement() {
        return HostSystem.isWindows()
                ? Optional.of("nodes do not run on Windows itself: create virtual machines with `vagrant up`"
                        + " and run `labctl start`, or use labctl inside WSL 2")
                : Optional.empty();
    }

    /** Throws a {@link LabException} if no node can run on this host. */
    public static void requireSupported() {
        var obstacle = unmetRequirement();
        if (obstacle.isPresent()) {
            throw LabException.invalid(obstacle.get());
        }
    }

    /** Creates the driver for the lab with this state directory. */
    public LocalDriver(Path state) {
        this.processes = new HostProcesses(state);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<DriverCapability> capabilities() {
        return Set.of(DriverCapability.KILL, DriverCapability.PAUSE, DriverCapability.RELAY);
    }

    /** Omits "localhost": only one node could bind it with the standard port. */
    @Override
    public NodeLocation location(NodeSpec node) {
        return processes.location(node, node.boundAddress(), List.of());
    }

    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> progress) {
        nodes.forEach(processes::create);
    }

    @Override
    public void destroy(List<NodeSpec> nodes) {
        nodes.forEach(processes::destroy);
    }

    @Override
    public Shell shell(NodeSpec node) {
        return shell;
    }

    @Override
    public void launch(NodeSpec node, ShellCommand daemon) {
        standby(node).resume(daemon);
        processes.daemon(node).launch(List.of(), daemon); // unless it runs now
    }

    @Override
    public Optional<NodeProcess> process(NodeSpec node) {
        return processes.daemon(node).process();
    }

    /** The process that a reset of the node leaves waiting, whether or not there is one. */
    public StandbyProcess standby(NodeSpec node) {
        return processes.standby(node);
    }
}

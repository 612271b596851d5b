package turtlelab.drivers.netns;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.PrefixShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.drivers.local.HostProcesses;

/**
 * A driver that runs nodes as processes in network namespaces, on their {@code vm} addresses. Needs
 * Linux, root and {@code ip}. The host joins their network, so clients can reach them.
 */
public final class NetnsDriver implements Driver {

    public static final String NAME = "netns";

    private final HostProcesses processes;
    private final NamespaceLan lan;
    private final Shell shell = new LocalShell(Duration.ofSeconds(10));

    /** Creates the driver for the lab with this state directory. */
    public NetnsDriver(Path state) {
        this.processes = new HostProcesses(state);
        this.lan = new NamespaceLan(state.toAbsolutePath().normalize());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<DriverCapability> capabilities() {
        return HostTools.findMissing(System.getenv(), "nft").isEmpty()
                ? EnumSet.complementOf(EnumSet.of(DriverCapability.NETEM))
                : Set.of(DriverCapability.KILL, DriverCapability.PAUSE, DriverCapability.RELAY);
    }

    @Override
    public ServerSocketChannel socket(NodeSpec node) throws IOException {
        return NamespaceSockets.socket(lan.file(node));
    }

    @Override
    public Optional<Shell> firewall(NodeSpec node) {
        return Optional.of(shell(node));
    }

    @Override
    public NodeLocation location(NodeSpec node) {
        return processes.location(node, node.vm(), List.of("localhost"));
    }

    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> progress) {
        lan.join(nodes);
        nodes.forEach(processes::create);
    }

    @Override
    public void destroy(List<NodeSpec> nodes) {
        lan.leave(nodes);
        nodes.forEach(processes::destroy);
    }

    @Override
    public Shell shell(NodeSpec node) {
        return new PrefixShell(shell, lan.enter(node));
    }

    /** Signals from the host, which works even if the namespace's name was deleted. */
    @Override
    public ShellOutput signal(NodeSpec node, NodeProcess daemon, String signal) {
        return shell.run(ShellCommand.of("/bin/sh", "-c", "kill -" + signal + " " + daemon.pid()));
    }

    @Override
    public void launch(NodeSpec node, ShellCommand daemon) {
        processes.daemon(node).launch(lan.enter(node), daemon);
    }

    @Override
    public Optional<NodeProcess> process(NodeSpec node) {
        return processes.daemon(node).process();
    }
}

package turtlelab.drivers.api;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/**
 * A backend that runs nodes as processes, or in network namespaces, containers or virtual machines.
 * All methods are thread-safe and idempotent. Start, stop, kill and the other faults are
 * implemented once, on top of {@link #process} and {@link #shell}.
 *
 * <p>A driver records each resource in the lab's state directory before creating it, so that {@link
 * #destroy} finds it even if labctl was killed in between.
 */
public interface Driver {

    /** The driver's name in {@code lab.yaml}. */
    String name();

    Set<DriverCapability> capabilities();

    /** The node's address and paths, whether or not it exists yet. Has no side effects. */
    NodeLocation location(NodeSpec node);

    /**
     * Creates the resources of all given nodes; existing ones are left unchanged.
     *
     * @param progress receives progress messages during slow steps
     * @throws turtlelab.drivers.exec.LabException if this host cannot create them
     */
    void create(List<NodeSpec> nodes, Consumer<String> progress);

    /** Removes the nodes with all data and logs; their daemons must have been stopped. */
    void destroy(List<NodeSpec> nodes);

    /** A shell on the node's machine. */
    Shell shell(NodeSpec node);

    /**
     * Starts the node's daemon, which outlives labctl. Must not be called while it is running.
     *
     * @param daemon the command; if the daemon is preinstalled, only its environment is used
     */
    void launch(NodeSpec node, ShellCommand daemon);

    /**
     * The node's daemon, if it is running and is the process that we launched.
     *
     * @throws MachineLostException if the node's machine is unreachable
     */
    Optional<NodeProcess> process(NodeSpec node);

    /**
     * Whether the node is provisioned and running.
     *
     * @throws MachineLostException if the node's machine is unreachable
     */
    default NodeState nodeState(NodeSpec node) {
        var probe = ShellCommand.of("test", "-e", location(node).stamp().toString());
        return new NodeState(shell(node).run(probe).succeeded(), process(node));
    }

    /**
     * Signals the node's daemon.
     *
     * @param signal such as {@code TERM}
     */
    default ShellOutput signal(NodeSpec node, NodeProcess daemon, String signal) {
        var kill = "kill -%s %d".formatted(signal, daemon.pid());
        return shell(node).run(ShellCommand.of("/bin/sh", "-c", kill));
    }

    /** A socket of this process that can be bound to the node's address. */
    default ServerSocketChannel socket(NodeSpec node) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.INET);
    }

    /** A shell that runs {@code nft} in the node's own network; empty while it has none. */
    default Optional<Shell> firewall(NodeSpec node) {
        return Optional.empty();
    }

    /** {@code HOST:PORT} at which this machine reaches that port of the node. */
    default String endpoint(NodeSpec node, int port) {
        return location(node).address() + ":" + port;
    }

    /** The address at which forwarded ports arrive in the node's machine, if it is behind NAT. */
    default Optional<String> natAddress(NodeSpec node) {
        return Optional.empty();
    }

    /** The command, for {@link #shell}, that writes the last lines of the daemon's log. */
    default ShellCommand log(NodeSpec node, int lines, boolean follow) {
        var file = location(node).log().toString();
        return follow
                ? ShellCommand.of("tail", "-n", String.valueOf(lines), "-F", file)
                : ShellCommand.of("tail", "-n", String.valueOf(lines), file);
    }

    /** Whether there are nodes created outside labctl that it can adopt. */
    default boolean hasExternalNodes() {
        return false;
    }

    /** How long to wait for a node's response before treating it as unreachable. */
    default Duration requestTimeout() {
        return Duration.ofSeconds(2);
    }

    /** Whether a node's address stays reserved for it even while its daemon is not running. */
    default boolean reservesAddresses() {
        return false;
    }

    /** Whether the daemon is installed on the nodes' machines; otherwise the host's is launched. */
    default boolean hasInstalledDaemon() {
        return false;
    }

    /** What is recorded about the node's machine. It asks no machine, so it is cheap. */
    default MachineState machineState(NodeSpec node) {
        return MachineState.UNKNOWN;
    }

    /** Whether the node's machine was restored from a snapshot, and its daemon has not been restarted since. */
    default boolean isRestored(NodeSpec node) {
        return false;
    }

    /** Records that no daemon from before the restore is running on the node's machine. */
    default void forgetRestore(NodeSpec node) {}

    /**
     * The clock and the programs of the node's machine; empty if the lab does not manage those.
     *
     * @throws MachineLostException if the node's machine is unreachable
     */
    default Optional<GuestState> inspectGuest(NodeSpec node) {
        return Optional.empty();
    }
}

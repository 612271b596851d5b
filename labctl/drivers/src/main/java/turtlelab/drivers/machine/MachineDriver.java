package turtlelab.drivers.machine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.NodeState;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;

/**
 * A driver whose nodes are machines with the daemon installed as a {@link SystemdUnit}, reached
 * over OpenSSH, with the {@code vm} addresses of the lab file. Implementations create the machines
 * and supply the SSH command.
 */
public interface MachineDriver extends Driver {

    /** The daemon's systemd unit. */
    SystemdUnit unit();

    /**
     * The {@code ssh} command line up to the remote command.
     *
     * @throws turtlelab.drivers.api.MachineLostException if there is no such machine
     */
    List<String> sshArgs(NodeSpec node);

    @Override
    default Set<DriverCapability> capabilities() {
        return Set.of(DriverCapability.KILL, DriverCapability.PAUSE, DriverCapability.FIREWALL, DriverCapability.NETEM);
    }

    @Override
    default Optional<Shell> firewall(NodeSpec node) {
        return Optional.of(shell(node));
    }

    @Override
    default NodeLocation location(NodeSpec node) {
        return unit().location(node.vm());
    }

    @Override
    default boolean hasInstalledDaemon() {
        return true;
    }

    @Override
    default SshShell shell(NodeSpec node) {
        return new SshShell(node.name(), () -> sshArgs(node));
    }

    @Override
    default void launch(NodeSpec node, ShellCommand daemon) {
        unit().launch(node, shell(node), daemon);
    }

    @Override
    default Optional<NodeProcess> process(NodeSpec node) {
        return unit().process(shell(node));
    }

    /** Uses a single SSH command: each takes resources that a starting daemon may need. */
    @Override
    default NodeState nodeState(NodeSpec node) {
        return unit().nodeState(shell(node));
    }

    /** The same as the SSH connect timeout: some machines are emulated. */
    @Override
    default Duration requestTimeout() {
        return Duration.ofSeconds(15);
    }

    @Override
    default boolean reservesAddresses() {
        return true;
    }

    @Override
    default ShellCommand log(NodeSpec node, int lines, boolean follow) {
        return unit().log(lines, follow);
    }
}

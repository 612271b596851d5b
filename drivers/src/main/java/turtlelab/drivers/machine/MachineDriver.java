package turtlelab.drivers.machine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.drivers.api.Capability;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Place;
import turtlelab.drivers.api.Standing;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.Shell;

/**
 * A driver whose nodes are machines with the daemon installed as a {@link Unit}, reached over OpenSSH, with the {@code vm} addresses of the lab file. Implementations create the machines and supply the SSH command.
 */
public interface MachineDriver extends Driver {

    /**
 * The daemon's systemd unit.
 */
    Unit unit();

    /**
 * The {@code ssh} command line up to the remote command.
 * @throws turtlelab.drivers.api.MachineLost if there is no such machine
 */
    List<String> access(NodeSpec node);

    @Override
    default Set<Capability> capabilities() {
        return Set.of(Capability.KILL, Capability.PAUSE, Capability.FIREWALL, Capability.NETEM);
    }

    @Override
    default Optional<Shell> firewall(NodeSpec node) {
        return Optional.of(shell(node));
    }

    @Override
    default Place place(NodeSpec node) {
        return Unit.place(node.vm());
    }

    @Override
    default boolean carriesTheDaemon() {
        return true;
    }

    @Override
    default SshShell shell(NodeSpec node) {
        return new SshShell(node.name(), () -> access(node));
    }

    @Override
    default void launch(NodeSpec node, Command daemon) {
        unit().launch(node, shell(node), daemon);
    }

    @Override
    default Optional<NodeProcess> process(NodeSpec node) {
        return Unit.process(shell(node));
    }

    /**
 * Uses a single SSH command: each takes resources that a starting daemon may need.
 */
    @Override
    default Standing standing(NodeSpec node) {
        return Unit.standing(shell(node));
    }

    /**
 * The same as the SSH connect timeout: some machines are emulated.
 */
    @Override
    default Duration patience() {
        return Duration.ofSeconds(15);
    }

    @Override
    default boolean keepsAddresses() {
        return true;
    }

    @Override
    default Command log(NodeSpec node, int lines, boolean follow) {
        return Unit.log(lines, follow);
    }
}

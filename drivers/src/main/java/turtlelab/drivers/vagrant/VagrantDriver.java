package turtlelab.drivers.vagrant;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.drivers.machine.Unit;

/**
 * A driver that runs nodes as virtual machines, defined and provisioned by the Vagrantfile next to {@code lab.yaml}. The daemon is the systemd unit {@code turtled}, which only labctl starts. Machines created by a plain {@code vagrant up} are adopted.
 */
public final class VagrantDriver implements MachineDriver {

    public static final String NAME = "vagrant";

    /**
 * The first adapter's address under VirtualBox's NAT, where forwarded ports arrive.
 */
    private static final String VIRTUALBOX_NAT_ADDRESS = "10.0.2.15";

    /**
 * Used inside a guest, where no {@code .vagrant} names the provider.
 */
    private final String guestProvider;

    private final Unit unit;
    private final Vagrant vagrant;

    /**
 * Creates the driver for the Vagrantfile next to this state directory.
 */
    public VagrantDriver(Path state) {
        this(state, System.getenv());
    }

    /**
 * Takes its programs from the given environment.
 */
    VagrantDriver(Path state, Map<String, String> environment) {
        var folder = state.toAbsolutePath().normalize();
        this.guestProvider = environment.getOrDefault("LAB_PROVIDER", "");
        this.unit = new Unit(folder);
        this.vagrant = new Vagrant(folder, environment);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Unit unit() {
        return unit;
    }

    @Override
    public boolean findsNodes() {
        return vagrant.hasMachines();
    }

    /**
 * Skips a machine that lacks only its settings: booting again takes minutes.
 */
    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> told) {
        var missing = nodes.stream().filter(node -> !isThere(node)).toList();
        if (!missing.isEmpty()) {
            vagrant.up(missing, told);
        }
    }

    /**
 * Whether {@code bootstrap/} has set up the machine's programs, host names and address.
 */
    private boolean isThere(NodeSpec node) {
        var look =
                "test -x /usr/bin/turtled && grep -q ' %s # turtlelab$' /etc/hosts"
                        + " && ip -o -4 addr | grep -q ' inet %s/'";
        var command = Command.of("/bin/sh", "-c", look.formatted(node.name(), node.vm()));
        try {
            return vagrant.hasMachines() && shell(node).run(command).succeeded();
        } catch (MachineLost _) {
            return false;
        }
    }

    @Override
    public void destroy(List<NodeSpec> nodes) {
        vagrant.destroy(nodes);
        nodes.forEach(unit::forgetLog);
    }

    @Override
    public List<String> access(NodeSpec node) {
        return vagrant.ssh().words(node);
    }

    @Override
    public String reach(NodeSpec node, int port) {
        return vagrant.ssh().reach(node, port);
    }

    @Override
    public Optional<String> natAddress(NodeSpec node) {
        return vagrant.machines().provider().orElse(guestProvider).equals("virtualbox")
                ? Optional.of(VIRTUALBOX_NAT_ADDRESS)
                : Optional.empty();
    }
}

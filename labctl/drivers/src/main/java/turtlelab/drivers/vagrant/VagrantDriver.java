package turtlelab.drivers.vagrant;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.GuestState;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.MachineState;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.GuestProbe;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.drivers.machine.SshShell;
import turtlelab.drivers.machine.SystemdUnit;

/**
 * A driver that runs nodes as virtual machines, defined and provisioned by the Vagrantfile next to
 * {@code lab.yaml}. The daemon is the systemd unit {@code turtled} or {@code etcd}, which only labctl starts.
 * Machines created by a plain {@code vagrant up} are adopted.
 */
public final class VagrantDriver implements MachineDriver {

    public static final String NAME = "vagrant";

    /** The first adapter's address under VirtualBox's NAT, where forwarded ports arrive. */
    private static final String VIRTUALBOX_NAT_ADDRESS = "10.0.2.15";

    /** Used inside a guest, where no {@code .vagrant} names the provider. */
    private final String guestProvider;

    private final SystemdUnit unit;
    private final VagrantCli vagrant;

    /** Creates the driver for the Vagrantfile next to this state directory. */
    public VagrantDriver(Path state) {
        this(state, System.getenv());
    }

    /** Takes its programs from the given environment. */
    VagrantDriver(Path state, Map<String, String> environment) {
        var folder = state.toAbsolutePath().normalize();
        this.guestProvider = environment.getOrDefault("LAB_PROVIDER", "");
        this.unit = new SystemdUnit(folder);
        this.vagrant = new VagrantCli(folder, environment);
    }

    private VagrantDriver(VagrantDriver machines, SystemdUnit unit) {
        this.guestProvider = machines.guestProvider;
        this.unit = unit;
        this.vagrant = machines.vagrant;
    }

    /** The same machines, with the daemon of this name. */
    public VagrantDriver withDaemon(String name) {
        return new VagrantDriver(this, new SystemdUnit(unit.state(), name));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public SystemdUnit unit() {
        return unit;
    }

    @Override
    public boolean hasExternalNodes() {
        return vagrant.hasMachines();
    }

    /**
     * Adopts the machines if their folder was moved.
     *
     * @throws turtlelab.drivers.exec.LabException if the folder is a copy of the one that owns them
     */
    public void checkOwnership() {
        vagrant.checkOwnership();
    }

    @Override
    public boolean isRestored(NodeSpec node) {
        return vagrant.machines().isRestored(node);
    }

    @Override
    public void forgetRestore(NodeSpec node) {
        vagrant.machines().forgetRestore(node);
    }

    @Override
    public Optional<GuestState> inspectGuest(NodeSpec node) {
        return Optional.of(GuestProbe.read(shell(node), unit.name()));
    }

    /** Skips a machine that lacks only its settings: booting again takes minutes. */
    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> progress) {
        var missing = nodes.stream().filter(node -> !isBootstrapped(node)).toList();
        if (!missing.isEmpty()) {
            vagrant.up(missing, progress);
        }
    }

    /** Whether {@code bootstrap/} has set up the machine's programs, host names and address. */
    private boolean isBootstrapped(NodeSpec node) {
        var probe = "test -x /usr/bin/turtled && grep -q ' %s # turtlelab$' /etc/hosts && ip -o -4 addr | grep"
                + " -q ' inet %s/'";
        var command = ShellCommand.of("/bin/sh", "-c", probe.formatted(node.name(), node.vm()));
        try {
            return vagrant.hasMachines() && shell(node).run(command).succeeded();
        } catch (MachineLostException _) {
            return false;
        }
    }

    /** Cuts the power of these machines, which lose what they have not synced. */
    public void powerOff(List<NodeSpec> nodes) throws InterruptedException {
        var running = nodes.stream().filter(it -> !machineState(it).isDown()).toList();
        if (!running.isEmpty()) { // without names, vagrant would halt all machines
            InParallel.forEach(running, node -> unit.syncInstallation(shell(node)));
            vagrant.powerOff(running);
        }
    }

    /** Boots those of these machines that are off. It starts no daemon. */
    public void boot(List<NodeSpec> nodes, Consumer<String> progress) {
        vagrant.boot(nodes, progress);
    }

    @Override
    public void destroy(List<NodeSpec> nodes) {
        vagrant.destroy(nodes);
        nodes.forEach(unit::deleteLog);
    }

    @Override
    public List<String> sshArgs(NodeSpec node) {
        return vagrant.ssh().args(node);
    }

    @Override
    public SshShell shell(NodeSpec node) {
        return new SshShell(
                node.name(), () -> sshArgs(node), () -> vagrant.ssh().setRefusedKeyAside(node));
    }

    @Override
    public MachineState machineState(NodeSpec node) {
        return vagrant.ssh().readState(node);
    }

    @Override
    public String endpoint(NodeSpec node, int port) {
        return vagrant.ssh().endpoint(node, port);
    }

    @Override
    public Optional<String> natAddress(NodeSpec node) {
        return vagrant.machines().provider().orElse(guestProvider).equals("virtualbox")
                ? Optional.of(VIRTUALBOX_NAT_ADDRESS)
                : Optional.empty();
    }
}

package turtlelab.drivers.cloud;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import turtlelab.common.base.Clock;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.cloud.AwsSigner.Credentials;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.drivers.machine.SshShell;
import turtlelab.drivers.machine.SystemdUnit;

/**
 * A driver that runs nodes as cloud instances, configured by {@code cloud.yaml}, with the addresses
 * from the lab file. The daemon is the systemd unit {@code turtled} in their image. Each launch
 * request is recorded before it is sent, and kept until its instance is confirmed terminated.
 */
public final class CloudDriver implements MachineDriver {

    public static final String NAME = "cloud";

    private static final String NO_PUBLIC_ADDRESS = "it has no public address."
            + " Unless this machine is in its network: `labctl down`, then public-address: true in cloud.yaml";
    private static final String SSH_HINT =
            "check user and key-file in cloud.yaml, and allow port 22 from here in its security groups";

    private final Path state;
    private final SystemdUnit unit;
    private final CloudProfile profile;
    private final InstanceFleet fleet;
    private final String ssh;

    /** The last known instance of each node; addresses do not change while an instance runs. */
    private final Map<String, Ec2Instance> running = new ConcurrentHashMap<>();

    /** Creates the driver for the lab with this state directory. */
    public CloudDriver(Path state) {
        this(state, System.getenv(), new Ec2Client.Clocks(InstantSource.system(), Clock.SYSTEM));
    }

    /** Takes programs and credentials from the given environment. */
    CloudDriver(Path state, Map<String, String> environment, Ec2Client.Clocks clocks) {
        this.state = state.toAbsolutePath().normalize();
        this.unit = new SystemdUnit(this.state);
        this.profile = CloudProfile.loadNearest(this.state);
        var ec2 = new Ec2Client(profile, Credentials.from(environment), clocks);
        this.fleet = new InstanceFleet(ec2, new LaunchRequestStore(this.state, profile.api()), clocks);
        this.ssh = HostTools.find(environment, "ssh");
    }

    /** Returns a requirement that this host does not meet, if any. */
    public static Optional<String> unmetRequirement(Map<String, String> environment) {
        var credentials = Credentials.from(environment);
        return credentials.id().isEmpty() || credentials.secret().isEmpty()
                ? Optional.of("no AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY: set them")
                : HostTools.findMissing(environment, "ssh");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public SystemdUnit unit() {
        return unit;
    }

    /** Launches the missing instances, then waits until each is running and reachable. */
    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> progress) {
        nodes.forEach(profile::checkAddress);
        var launchers = nodes.stream()
                .map(node -> new InstanceLauncher(fleet, node, progress))
                .toList();
        launchers.forEach(InstanceLauncher::request);
        for (var launcher : launchers) {
            var node = launcher.node();
            var instance = launcher.awaitRunning();
            running.put(node.name(), instance);
            progress.accept("%s: %s runs at %s".formatted(node.name(), instance.id(), node.vm()));
            if (instance.publicAddress().isEmpty() && profile.publicAddress().isEmpty()) {
                progress.accept(node.name() + ": " + NO_PUBLIC_ADDRESS);
            }
            awaitShell(node, instance);
        }
    }

    private void awaitShell(NodeSpec node, Ec2Instance instance) {
        if (!fleet.await(InstanceLauncher.TIMEOUT, () -> isReachable(node))) {
            var cause = instance.publicAddress().isEmpty() ? NO_PUBLIC_ADDRESS : SSH_HINT;
            throw LabException.unavailable("%s is not reachable over ssh as %s after %d s: %s"
                    .formatted(node.name(), profile.user(), InstanceLauncher.TIMEOUT.toSeconds(), cause));
        }
    }

    private boolean isReachable(NodeSpec node) {
        try {
            return shell(node).run(ShellCommand.of("true")).succeeded();
        } catch (MachineLostException _) {
            return false;
        }
    }

    /** Also terminates instances that a killed labctl had requested. */
    @Override
    public void destroy(List<NodeSpec> nodes) {
        if (!fleet.requests().exists()) {
            return;
        }
        fleet.terminate(nodes);
        for (var node : nodes) {
            running.remove(node.name());
            unit.deleteLog(node);
        }
        if (fleet.requests().all().isEmpty()) {
            FileTree.remove(knownHosts());
            fleet.requests().delete();
        }
    }

    @Override
    public List<String> sshArgs(NodeSpec node) {
        var instance = instance(node)
                .orElseThrow(() -> new MachineLostException(
                        "no instance of %s is running: `labctl up` creates it".formatted(node.name())));
        var args = new ArrayList<>(List.of(
                ssh,
                "-oBatchMode=yes",
                "-oConnectTimeout=15",
                "-oStrictHostKeyChecking=accept-new",
                SshShell.pathOption("UserKnownHostsFile", knownHosts()),
                "-oHostKeyAlias=" + instance.id(), // addresses are reused
                "-l",
                profile.user()));
        if (!profile.keyFile().isEmpty()) {
            args.addAll(List.of("-oIdentitiesOnly=yes", "-i", profile.keyFile()));
        }
        args.addAll(List.of(instance.address(), "--"));
        return args;
    }

    @Override
    public String endpoint(NodeSpec node, int port) {
        return instance(node).map(Ec2Instance::address).orElse(node.vm()) + ":" + port;
    }

    private Optional<Ec2Instance> instance(NodeSpec node) {
        if (!running.containsKey(node.name()) && fleet.requests().exists()) {
            fleet.refresh(List.of(node)).stream()
                    .flatMap(it -> it.instance().stream())
                    .filter(Ec2Instance::isRunning)
                    .forEach(it -> running.put(node.name(), it));
        }
        return Optional.ofNullable(running.get(node.name()));
    }

    private Path knownHosts() {
        return state.resolve("known_hosts");
    }
}

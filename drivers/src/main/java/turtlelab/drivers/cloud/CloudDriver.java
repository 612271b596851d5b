package turtlelab.drivers.cloud;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Tools;
import turtlelab.drivers.cloud.Signature.Credentials;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.Tree;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.drivers.machine.SshShell;
import turtlelab.drivers.machine.Unit;
import turtlelab.join.base.Clock;

/**
 * A driver that runs nodes as cloud instances, configured by {@code cloud.yaml}, with the addresses from the lab file. The daemon is the systemd unit {@code turtled} in their image. Each launch request is recorded before it is sent, and kept until its instance is confirmed terminated.
 */
public final class CloudDriver implements MachineDriver {

    public static final String NAME = "cloud";

    private static final String NO_PUBLIC_ADDRESS =
            "it has no public address. Unless this machine is in its network: `labctl down`, then"
                    + " public-address: true in cloud.yaml";
    private static final String SHUT_OUT =
            "check user and key-file in cloud.yaml, and allow port 22 from here in its security groups";

    private final Path state;
    private final Unit unit;
    private final Profile profile;
    private final Fleet fleet;
    private final String ssh;

    /**
 * The last known instance of each node; addresses do not change while an instance runs.
 */
    private final Map<String, Instance> running = new ConcurrentHashMap<>();

    /**
 * Creates the driver for the lab with this state directory.
 */
    public CloudDriver(Path state) {
        this(state, System.getenv(), new Ec2.Clocks(InstantSource.system(), Clock.SYSTEM));
    }

    /**
 * Takes programs and credentials from the given environment.
 */
    CloudDriver(Path state, Map<String, String> environment, Ec2.Clocks clocks) {
        this.state = state.toAbsolutePath().normalize();
        this.unit = new Unit(this.state);
        this.profile = Profile.near(this.state);
        var ec2 = new Ec2(profile, Credentials.in(environment), clocks);
        this.fleet = new Fleet(ec2, new Orders(this.state, profile.api()), clocks);
        this.ssh = Tools.find(environment, "ssh");
    }

    /**
 * Returns a requirement that this host does not meet, if any.
 */
    public static Optional<String> lacking(Map<String, String> environment) {
        var credentials = Credentials.in(environment);
        return credentials.id().isEmpty() || credentials.secret().isEmpty()
                ? Optional.of("no AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY: set them")
                : Tools.lacking(environment, "ssh");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Unit unit() {
        return unit;
    }

    /**
 * Launches the missing instances, then waits until each is running and reachable.
 */
    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> told) {
        nodes.forEach(profile::checkAddress);
        var boots = nodes.stream().map(node -> new Boot(fleet, node, told)).toList();
        boots.forEach(Boot::order);
        for (var boot : boots) {
            var node = boot.node();
            var instance = boot.awaitRunning();
            running.put(node.name(), instance);
            told.accept("%s: %s runs at %s".formatted(node.name(), instance.id(), node.vm()));
            if (instance.publicAddress().isEmpty() && profile.publicAddress().isEmpty()) {
                told.accept(node.name() + ": " + NO_PUBLIC_ADDRESS);
            }
            awaitShell(node, instance);
        }
    }

    private void awaitShell(NodeSpec node, Instance instance) {
        if (!fleet.await(Boot.LIMIT, () -> answers(node))) {
            var cause = instance.publicAddress().isEmpty() ? NO_PUBLIC_ADDRESS : SHUT_OUT;
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "%s is not reachable over ssh as %s after %d s: %s"
                            .formatted(node.name(), profile.user(), Boot.LIMIT.toSeconds(), cause));
        }
    }

    private boolean answers(NodeSpec node) {
        try {
            return shell(node).run(Command.of("true")).succeeded();
        } catch (MachineLost _) {
            return false;
        }
    }

    /**
 * Also terminates instances that a killed labctl had requested.
 */
    @Override
    public void destroy(List<NodeSpec> nodes) {
        if (!fleet.orders().haveBegun()) {
            return;
        }
        fleet.end(nodes);
        for (var node : nodes) {
            running.remove(node.name());
            unit.forgetLog(node);
        }
        if (fleet.orders().all().isEmpty()) {
            Tree.remove(knownHosts());
            fleet.orders().forget();
        }
    }

    @Override
    public List<String> access(NodeSpec node) {
        var instance =
                instance(node)
                        .orElseThrow(
                                () ->
                                        new MachineLost(
                                                "no instance of %s is running: `labctl up` creates it"
                                                        .formatted(node.name())));
        var words =
                new ArrayList<>(
                        List.of(
                                ssh,
                                "-oBatchMode=yes",
                                "-oConnectTimeout=15",
                                "-oStrictHostKeyChecking=accept-new",
                                SshShell.pathOption("UserKnownHostsFile", knownHosts()),
                                "-oHostKeyAlias=" + instance.id(), // addresses are reused
                                "-l",
                                profile.user()));
        if (!profile.keyFile().isEmpty()) {
            words.addAll(List.of("-oIdentitiesOnly=yes", "-i", profile.keyFile()));
        }
        words.addAll(List.of(instance.address(), "--"));
        return words;
    }

    @Override
    public String reach(NodeSpec node, int port) {
        return instance(node).map(Instance::address).orElse(node.vm()) + ":" + port;
    }

    private Optional<Instance> instance(NodeSpec node) {
        if (!running.containsKey(node.name()) && fleet.orders().haveBegun()) {
            fleet.look(List.of(node)).stream()
                    .flatMap(it -> it.instance().stream())
                    .filter(Instance::runs)
                    .forEach(it -> running.put(node.name(), it));
        }
        return Optional.ofNullable(running.get(node.name()));
    }

    private Path knownHosts() {
        return state.resolve("known_hosts");
    }
}

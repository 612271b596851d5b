package turtlelab.drivers.netns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Register;

/**
 * A lab's private network: one namespace per node and one for the bridge, so that neither the bridge nor faults affect the host's network. Clients reach the nodes through one link from the host to the bridge. <p>The bridge's namespace has the lab's random name, which also prefixes the nodes' namespaces. All are listed in the lab's directory, that name first, before they are created. A partly created namespace is recreated.
 */
final class Lan {

    private static final Path NAMESPACES = Path.of("/run/netns");
    private static final String BRIDGE = "br0";
    private static final String UPLINK = "uplink";

    private final Path state;
    private final Register register;
    private final String newName = Register.newName();
    private final Namespace world = Namespace.ofThisProcess();

    /** The network of the lab with its state in this folder. */
    Lan(Path state) {
        this.state = state;
        this.register = new Register(state.resolve("namespaces"));
    }

    /**
 * The lab's recorded name, or an unused one if nothing was created yet.
 */
    private String lab() {
        return register.lines().stream().findFirst().orElse(newName);
    }

    private Namespace lan() {
        return Namespace.named(lab());
    }

    /**
 * The command prefix that enters the node's namespace.
 */
    List<String> enter(NodeSpec node) {
        return List.of("nsenter", "--net=" + file(node), "--");
    }

    /**
 * The file of the node's namespace.
 */
    Path file(NodeSpec node) {
        return NAMESPACES.resolve(of(node).name());
    }

    private Namespace of(NodeSpec node) {
        return Namespace.named(lab() + "-" + node.name());
    }

    /**
 * Creates these nodes' namespaces, and the bridge if it is missing.
 */
    void join(List<NodeSpec> nodes) {
        Requirements.check();
        var subnet = Subnet.of(nodes);
        register.locked(
                () -> {
                    record(nodes);
                    var lan = lan();
                    if (!world.has(lab(), subnet.gateway())) {
                        makeLan(lan, subnet);
                    }
                    nodes.stream()
                            .filter(node -> !of(node).has("eth0", node.vm()))
                            .forEach(node -> make(node, lan, subnet));
                });
    }

    private void record(List<NodeSpec> nodes) {
        var names = new LinkedHashSet<>(List.of(lab()));
        names.addAll(register.lines());
        nodes.forEach(node -> names.add(of(node).name()));
        register.write(List.copyOf(names));
    }

    private void makeLan(Namespace lan, Subnet subnet) {
        subnet.checkUnused();
        lan.remove();
        lan.add();
        lan.ip("link", "add", BRIDGE, "type", "bridge");
        lan.ip("link", "set", BRIDGE, "up");
        var link = lab();
        world.ip("link", "add", link, "type", "veth", "peer", "name", UPLINK, "netns", lan.name());
        lan.ip("link", "set", UPLINK, "master", BRIDGE, "up");
        world.ip("link", "set", link, "up");
        world.ip("addr", "add", subnet.withLength(subnet.gateway()), "dev", link);
    }

    private void make(NodeSpec node, Namespace lan, Subnet subnet) {
        var own = of(node);
        var port = port(node);
        own.remove();
        lan.ipOrNothing("link", "del", port);
        own.add();
        lan.ip("link", "add", port, "type", "veth", "peer", "name", "eth0", "netns", own.name());
        lan.ip("link", "set", port, "master", BRIDGE, "up");
        own.ip("link", "set", "lo", "up");
        own.ip("link", "set", "eth0", "up");
        own.ip("addr", "add", subnet.withLength(node.vm()), "dev", "eth0");
    }

    /**
 * The name of the node's bridge port; link names have at most 15 characters.
 */
    private static String port(NodeSpec node) {
        return "port" + node.vm().substring(node.vm().lastIndexOf('.') + 1);
    }

    /**
 * Removes these nodes' namespaces and their processes, and the bridge after the last one.
 */
    void leave(List<NodeSpec> nodes) {
        if (!Files.exists(state)) {
            return;
        }
        register.locked(
                () -> {
                    nodes.forEach(node -> of(node).remove());
                    if (isEmpty()) {
                        world.ipOrNothing("link", "del", lab());
                        register.lines().forEach(name -> Namespace.named(name).remove());
                        register.forget();
                    }
                });
    }

    private boolean isEmpty() {
        if (!Files.isDirectory(NAMESPACES)) {
            return true;
        }
        try (var all = Files.list(NAMESPACES)) {
            return all.map(path -> path.getFileName().toString())
                    .noneMatch(name -> name.startsWith(lab() + "-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

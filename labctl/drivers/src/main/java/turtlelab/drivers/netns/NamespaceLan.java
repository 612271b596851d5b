package turtlelab.drivers.netns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.ResourceFile;

/**
 * A lab's private network: one namespace per node and one for the bridge, so that neither the
 * bridge nor faults affect the host's network. Clients reach the nodes through one link from the
 * host to the bridge.
 *
 * <p>The bridge's namespace has the lab's random name, which also prefixes the nodes' namespaces.
 * All are listed in the lab's directory, that name first, before they are created. A partly created
 * namespace is recreated.
 */
final class NamespaceLan {

    private static final Path NAMESPACES = Path.of("/run/netns");
    private static final String BRIDGE = "br0";
    private static final String UPLINK = "uplink";

    private final Path state;
    private final ResourceFile resources;
    private final String newName = ResourceFile.newName();
    private final NetworkNamespace host = NetworkNamespace.ofThisProcess();

    /** The network of the lab with its state in this folder. */
    NamespaceLan(Path state) {
        this.state = state;
        this.resources = new ResourceFile(state.resolve("namespaces"));
    }

    /** The lab's recorded name, or an unused one if nothing was created yet. */
    private String lab() {
        return resources.lines().stream().findFirst().orElse(newName);
    }

    private NetworkNamespace lan() {
        return NetworkNamespace.named(lab());
    }

    /** The command prefix that enters the node's namespace. */
    List<String> enter(NodeSpec node) {
        return List.of("nsenter", "--net=" + file(node), "--");
    }

    /** The file of the node's namespace. */
    Path file(NodeSpec node) {
        return NAMESPACES.resolve(of(node).name());
    }

    private NetworkNamespace of(NodeSpec node) {
        return NetworkNamespace.named(lab() + "-" + node.name());
    }

    /** Creates these nodes' namespaces, and the bridge if it is missing. */
    void join(List<NodeSpec> nodes) {
        NetnsPreflight.check();
        var subnet = Subnet.of(nodes);
        resources.locked(() -> {
            record(nodes);
            var lan = lan();
            if (!host.has(lab(), subnet.gateway())) {
                createBridge(lan, subnet);
            }
            nodes.stream()
                    .filter(node -> !of(node).has("eth0", node.vm()))
                    .forEach(node -> createNode(node, lan, subnet));
        });
    }

    private void record(List<NodeSpec> nodes) {
        var names = new LinkedHashSet<>(List.of(lab()));
        names.addAll(resources.lines());
        nodes.forEach(node -> names.add(of(node).name()));
        resources.write(List.copyOf(names));
    }

    private void createBridge(NetworkNamespace lan, Subnet subnet) {
        subnet.checkUnused();
        lan.remove();
        lan.add();
        lan.ip("link", "add", BRIDGE, "type", "bridge");
        lan.ip("link", "set", BRIDGE, "up");
        var link = lab();
        host.ip("link", "add", link, "type", "veth", "peer", "name", UPLINK, "netns", lan.name());
        lan.ip("link", "set", UPLINK, "master", BRIDGE, "up");
        host.ip("link", "set", link, "up");
        host.ip("addr", "add", subnet.cidr(subnet.gateway()), "dev", link);
    }

    private void createNode(NodeSpec node, NetworkNamespace lan, Subnet subnet) {
        var own = of(node);
        var port = port(node);
        own.remove();
        lan.tryIp("link", "del", port);
        own.add();
        lan.ip("link", "add", port, "type", "veth", "peer", "name", "eth0", "netns", own.name());
        lan.ip("link", "set", port, "master", BRIDGE, "up");
        own.ip("link", "set", "lo", "up");
        own.ip("link", "set", "eth0", "up");
        own.ip("addr", "add", subnet.cidr(node.vm()), "dev", "eth0");
    }

    /** The name of the node's bridge port; link names have at most 15 characters. */
    private static String port(NodeSpec node) {
        return "port" + node.vm().substring(node.vm().lastIndexOf('.') + 1);
    }

    /** Removes these nodes' namespaces and their processes, and the bridge after the last one. */
    void leave(List<NodeSpec> nodes) {
        if (!Files.exists(state)) {
            return;
        }
        resources.locked(() -> {
            nodes.forEach(node -> of(node).remove());
            if (isEmpty()) {
                host.tryIp("link", "del", lab());
                resources.lines().forEach(name -> NetworkNamespace.named(name).remove());
                resources.delete();
            }
        });
    }

    private boolean isEmpty() {
        if (!Files.isDirectory(NAMESPACES)) {
            return true;
        }
        try (var all = Files.list(NAMESPACES)) {
            return all.map(path -> path.getFileName().toString()).noneMatch(name -> name.startsWith(lab() + "-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

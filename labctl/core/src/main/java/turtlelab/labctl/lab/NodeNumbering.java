package turtlelab.labctl.lab;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import turtlelab.drivers.api.NodeSpec;

/** A generator of consecutive names and addresses for nodes that have none in {@code lab.yaml}. */
public final class NodeNumbering {

    /** The default networks; the host has the first address on both. */
    private static final String LOOPBACK = "127.0.0.";

    private static final String MACHINES = "10.0.0.";
    private static final NodeSpec FIRST = new NodeSpec("turtle1", LOOPBACK + 2, MACHINES + 2);

    private static final Pattern NUMBERED = Pattern.compile("(.*?)([0-9]{1,9})");
    private static final int LAST_BYTE = 254;

    private NodeNumbering() {}

    /** The node after the last one: after turtle3 on 127.0.0.4 comes turtle4 on 127.0.0.5. */
    public static NodeSpec next(List<NodeSpec> nodes) {
        return named(nextName(nodes), nodes);
    }

    /** A name that no node has ever had, for DNS, whose resolvers cache the records of earlier nodes. */
    public static String uniqueName() {
        return "etcd-" + UUID.randomUUID().toString().replace("-", "");
    }

    /** Whether {@link #uniqueName} has made this name. */
    public static boolean isUnique(String name) {
        return name.matches("etcd-[0-9a-f]{32}");
    }

    /** The next node, with the first following name that no node has, or with a unique name among such nodes. */
    public static NodeSpec nextUnused(List<NodeSpec> nodes) {
        if (nodes.stream().anyMatch(it -> isUnique(it.name()))) {
            return named(uniqueName(), nodes);
        }
        var taken = nodes.stream().map(NodeSpec::name).toList();
        var name = nextName(nodes);
        while (taken.contains(name)) {
            name = nameAfter(name, nodes.size());
        }
        return named(name, nodes);
    }

    /** A node of this name on the addresses after those of the last one. */
    public static NodeSpec named(String name, List<NodeSpec> nodes) {
        var node = new NodeSpec(name, nextAddress(nodes, NodeSpec::local), nextAddress(nodes, NodeSpec::vm));
        boolean sharesAddress = !nodes.isEmpty() && nodes.getLast().sharesAddress();
        return sharesAddress ? node.withSharedPort(nodes.getLast().sharedPort() + SharedLoopback.PORTS_PER_NODE) : node;
    }

    /** The name after that of the last one. */
    static String nextName(List<NodeSpec> nodes) {
        return nodes.isEmpty() ? FIRST.name() : nameAfter(nodes.getLast().name(), nodes.size());
    }

    /** The local or VM address after the last node's. */
    static String nextAddress(List<NodeSpec> nodes, Function<NodeSpec, String> kind) {
        return nodes.isEmpty() ? kind.apply(FIRST) : addressAfter(kind.apply(nodes.getLast()));
    }

    private static String nameAfter(String name, int count) {
        var numbered = NUMBERED.matcher(name);
        return numbered.matches()
                ? numbered.group(1) + (Long.parseLong(numbered.group(2)) + 1)
                : "turtle" + (count + 1);
    }

    private static String addressAfter(String address) {
        int dot = address.lastIndexOf('.') + 1;
        int next = Integer.parseInt(address.substring(dot)) + 1;
        if (next > LAST_BYTE) {
            throw new IllegalArgumentException("no address is left after " + address);
        }
        return address.substring(0, dot) + next;
    }
}

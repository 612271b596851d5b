package turtlelab.drivers.docker;

import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

/**
 * The /24 network of a lab's containers. It is labelled with the lab's name and directory; another
 * lab's network is left alone.
 *
 * @param prefix the first three octets, each followed by a dot
 */
record ContainerNetwork(String prefix) {

    private static final String FOLDER = "turtlelab.folder";
    private static final String OWNER = "{{index .Labels \"turtlelab\"}} {{index .Labels \"" + FOLDER + "\"}}";

    /**
     * The network of these nodes.
     *
     * @throws LabException when they are not on one, or one of them has the gateway's address
     */
    static ContainerNetwork of(List<NodeSpec> nodes) {
        var prefix = prefix(nodes.getFirst());
        for (var node : nodes) {
            if (!prefix(node).equals(prefix)) {
                throw invalidAddress(node, "is not on the network %s0/24 of the others".formatted(prefix));
            }
            if (node.vm().equals(prefix + 1)) {
                throw invalidAddress(node, "is the network's own gateway");
            }
        }
        return new ContainerNetwork(prefix);
    }

    private static String prefix(NodeSpec node) {
        return node.vm().substring(0, node.vm().lastIndexOf('.') + 1);
    }

    private static LabException invalidAddress(NodeSpec node, String what) {
        return LabException.invalid(
                "%s: vm address %s %s: choose another in lab.yaml".formatted(node.name(), node.vm(), what));
    }

    /** {@code etcdnet}, with the prefix appended if it differs from {@code labs/etcdnet.yaml}. */
    String name() {
        return prefix.equals("10.10.10.")
                ? "etcdnet"
                : "etcdnet-" + prefix.substring(0, prefix.length() - 1).replace('.', '-');
    }

    /**
     * Creates the network unless it exists.
     *
     * @param folder the lab's state directory
     * @throws LabException if a network of that name does not belong to this lab
     */
    void create(ContainerRuntime runtime, String folder) {
        var cli = runtime.cli();
        var owner = cli.inspect("network", name(), OWNER);
        if (owner.isEmpty()) {
            var args = List.of("network", "create", "--label", runtime.label(), "--label");
            cli.expect(args, FOLDER + "=" + folder, "--subnet", prefix + "0/24", name());
        } else if (!owner.get().startsWith(runtime.lab() + " ")) {
            throw taken(cli, owner.get().strip());
        }
    }

    private LabException taken(ContainerCli cli, String owner) {
        var whose = owner.isEmpty()
                ? "another owner"
                : "the lab that was created in " + owner.substring(owner.indexOf(' ') + 1);
        return LabException.refused("there is a network %s already, of %s: take that lab down, or `%s network rm %1$s`"
                .formatted(name(), whose, cli.program()));
    }
}

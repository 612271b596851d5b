package turtlelab.drivers.netns;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

/**
 * The /24 subnet that the nodes and the host share.
 *
 * @param prefix the first three octets, each followed by a dot
 * @param gateway the host's address in it
 */
record Subnet(String prefix, String gateway) {

    private static final int PREFIX_LENGTH = 24;

    /**
     * The network of these nodes.
     *
     * @throws LabException when they are not on one
     */
    static Subnet of(List<NodeSpec> nodes) {
        var addresses = nodes.stream().map(NodeSpec::vm).toList();
        var prefix = prefixOf(addresses.getFirst());
        for (var node : nodes) {
            if (!prefixOf(node.vm()).equals(prefix)) {
                throw LabException.invalid("%s: vm address %s is not on the network %s0/%d of the others"
                        .formatted(node.name(), node.vm(), prefix, PREFIX_LENGTH));
            }
        }
        return new Subnet(prefix, addresses.contains(prefix + 1) ? prefix + 254 : prefix + 1);
    }

    private static String prefixOf(String address) {
        return address.substring(0, address.lastIndexOf('.') + 1);
    }

    /** The address in CIDR notation, for {@code ip}. */
    String cidr(String address) {
        return address + "/" + PREFIX_LENGTH;
    }

    /**
     * Checks that no interface of the host has an address in this subnet.
     *
     * @throws LabException naming the interface that has one
     */
    void checkUnused() {
        var taken = conflictingLink();
        if (taken.isPresent()) {
            throw LabException.refused(("this machine is on %s0/%d already, by its link %s:"
                            + " choose other vm addresses in lab.yaml, take down the lab that has it,"
                            + " or run labctl in a network namespace (nsenter --net=/run/netns/NAME labctl …)")
                    .formatted(prefix, PREFIX_LENGTH, taken.get()));
        }
    }

    private Optional<String> conflictingLink() {
        try {
            return all(NetworkInterface.getNetworkInterfaces())
                    .filter(link -> all(link.getInetAddresses())
                            .anyMatch(it -> it.getHostAddress().startsWith(prefix)))
                    .map(NetworkInterface::getName)
                    .findFirst();
        } catch (SocketException _) { // then there is no network at all
            return Optional.empty();
        }
    }

    private static <T> Stream<T> all(Enumeration<T> items) {
        return Collections.list(items).stream();
    }
}

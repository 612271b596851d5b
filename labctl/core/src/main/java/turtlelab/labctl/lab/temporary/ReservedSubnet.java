package turtlelab.labctl.lab.temporary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.SharedLoopback;
import turtlelab.labctl.lab.preflight.LoopbackAddresses;

/**
 * A block of 256 loopback addresses, reserved until closed. The owner listens on the first address,
 * so two programs never choose the same block and a killed one releases it.
 *
 * @param prefix the first three octets, with a trailing dot
 * @param sharedBlock 0, or the block of {@link SharedLoopback} ports that is reserved if the host lacks the addresses
 */
record ReservedSubnet(String prefix, int sharedBlock, ServerSocket held) implements AutoCloseable {

    private static final List<String> ALL =
            IntStream.rangeClosed(60, 254).mapToObj("127.0.%d."::formatted).toList();

    private static final int HOLDER = 1;
    private static final int FIRST_NODE = 2;

    /** Enough for the largest temporary lab plus one joining node. */
    private static final int LAST_NODE = 9;

    /**
     * Reserves a free subnet.
     *
     * @throws LabException if there is none
     */
    static ReservedSubnet reserve() {
        return reserveFirst(ALL);
    }

    /** Reserves the first of these that is unreserved and has no listener on a node's ports. */
    static ReservedSubnet reserveFirst(List<String> prefixes) {
        return reserveFirst(prefixes, LoopbackAddresses.ofThisMachine());
    }

    /** The same with these loopback addresses; macOS has none of them until they are configured. */
    static ReservedSubnet reserveFirst(List<String> prefixes, LoopbackAddresses loopback) {
        var net =
                prefixes.stream().flatMap(prefix -> tryReserve(prefix).stream()).findFirst();
        if (net.isPresent()) {
            return net.get();
        }
        if (addresses(prefixes.getLast()).stream().allMatch(loopback.has())) {
            throw none();
        }
        loopback.check(List.of(NodeSpec.SHARED_ADDRESS));
        return reserveSharedBlock();
    }

    private static ReservedSubnet reserveSharedBlock() {
        var blocks = SharedLoopback.temporaryBlocks();
        for (int i = 0; i < blocks.size(); i++) {
            int block = blocks.get(i);
            var held = listen(NodeSpec.SHARED_ADDRESS, SharedLoopback.servicePort(block, 0));
            if (held.isPresent() && arePortsFree(block)) {
                return new ReservedSubnet(ALL.get(i), block, held.get());
            }
            held.ifPresent(ReservedSubnet::close);
        }
        throw LabException.invalid("no ports are free for a temporary lab: end other runs of labctl");
    }

    private static boolean arePortsFree(int block) {
        return IntStream.range(block, block + (LAST_NODE - HOLDER) * SharedLoopback.PORTS_PER_NODE)
                .allMatch(it -> canListen(NodeSpec.SHARED_ADDRESS, it)
                        && canListen(NodeSpec.SHARED_ADDRESS, RelayMode.backendPort(it)));
    }

    private static List<String> addresses(String prefix) {
        return IntStream.rangeClosed(HOLDER, LAST_NODE)
                .mapToObj(it -> prefix + it)
                .toList();
    }

    private static LabException none() {
        return LabException.invalid(
                "no loopback network is free for a temporary lab: port %d or %d is in use on every address"
                        .formatted(Ports.STANDARD.client(), Ports.STANDARD.peer()));
    }

    private static Optional<ReservedSubnet> tryReserve(String prefix) {
        var held = listen(prefix + HOLDER, Ports.STANDARD.client());
        if (held.isPresent() && !isFree(prefix)) {
            close(held.get());
            return Optional.empty();
        }
        return held.map(it -> new ReservedSubnet(prefix, 0, it));
    }

    private static boolean isFree(String prefix) {
        return IntStream.rangeClosed(FIRST_NODE, LAST_NODE)
                .mapToObj(number -> prefix + number)
                .allMatch(it -> canListen(it, Ports.STANDARD.client()) && canListen(it, Ports.STANDARD.peer()));
    }

    private static boolean canListen(String address, int port) {
        var socket = listen(address, port);
        socket.ifPresent(ReservedSubnet::close);
        return socket.isPresent();
    }

    private static Optional<ServerSocket> listen(String address, int port) {
        try {
            var socket = new ServerSocket();
            try {
                socket.bind(new InetSocketAddress(InetAddress.ofLiteral(address), port));
                return Optional.of(socket);
            } catch (IOException _) { // in use
                socket.close();
                return Optional.empty();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void close(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** This many nodes on the subnet, numbered with the given name prefix. */
    List<NodeSpec> nodes(String namePrefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> node(namePrefix + (i + 1), i, prefix))
                .toList();
    }

    /** These nodes on the subnet. Namespaces and containers get a network of the same number. */
    List<NodeSpec> adopt(List<NodeSpec> nodes) {
        var lan = prefix.replace("127.0.", "10.2.");
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> node(nodes.get(i).name(), i, lan))
                .toList();
    }

    private NodeSpec node(String name, int index, String lan) {
        int port = sharedBlock == 0 ? 0 : sharedBlock + index * SharedLoopback.PORTS_PER_NODE;
        return new NodeSpec(name, prefix + (FIRST_NODE + index), lan + (FIRST_NODE + index), port);
    }

    @Override
    public void close() {
        close(held);
    }
}

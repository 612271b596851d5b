package turtlelab.drivers.docker;

import java.util.List;
import java.util.stream.IntStream;
import turtlelab.drivers.api.HostPorts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

/**
 * The ports on 127.0.0.1 at which a lab's containers are reached. Each node has its own: macOS has
 * no other loopback address, and rootless Docker and Podman on a Mac ignore the address.
 *
 * @param base a node's client port is this plus the last octet of its address
 * @param peerPort the peer port inside the containers
 */
record PublishedPorts(int base, int peerPort) {
    private static final String HOST = "127.0.0.1";

    /** The default lab gets the client ports that it has under VirtualBox. */
    private static final int FIRST_BASE = 23_790;

    /** All blocks end below 32768, where Linux begins to choose the ports of connections. */
    private static final int BLOCKS = 256;

    private static final int BLOCK_SIZE = 32;
    private static final int PEER_OFFSET = -10_000;

    /** Leads past the blocks of the other seats first, and through all blocks in the end. */
    private static final int STEP = 101;

    /**
     * Free ports for these nodes. The first choice depends on their network, so that seats do not
     * collide even while their labs are stopped.
     *
     * @throws LabException if none are free
     */
    static PublishedPorts freeFor(List<NodeSpec> nodes) {
        return IntStream.range(0, BLOCKS)
                .mapToObj(i -> block((octet(nodes.getFirst(), 2) + i * STEP) % BLOCKS))
                .filter(ports -> nodes.stream().allMatch(ports::areFree))
                .findFirst()
                .orElseThrow(() ->
                        LabException.refused("no ports are free on %s: is the loopback interface up?".formatted(HOST)));
    }

    private static PublishedPorts block(int number) {
        return new PublishedPorts(FIRST_BASE + number * BLOCK_SIZE, ListenPorts.STANDARD.peer());
    }

    private boolean areFree(NodeSpec node) {
        return HostPorts.canListen(HOST, client(node)) && HostPorts.canListen(HOST, peer(node));
    }

    static PublishedPorts parse(String line) {
        var fields = line.split(" ", -1);
        return new PublishedPorts(Integer.parseInt(fields[0]), Integer.parseInt(fields[1]));
    }

    String line() {
        return base + " " + peerPort;
    }

    /** {@code HOST:PORT} of the node's client or peer port. */
    String endpoint(NodeSpec node, int port) {
        return HOST + ":" + (port == peerPort ? peer(node) : client(node));
    }

    private int client(NodeSpec node) {
        return base + octet(node, 3);
    }

    private int peer(NodeSpec node) {
        return client(node) + PEER_OFFSET;
    }

    private static int octet(NodeSpec node, int index) {
        return Integer.parseInt(node.vm().split("\\.", -1)[index]);
    }
}

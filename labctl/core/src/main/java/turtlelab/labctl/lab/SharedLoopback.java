package turtlelab.labctl.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import turtlelab.drivers.api.HostPorts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.local.LocalDriver;

/**
 * The ports on 127.0.0.1 that stand in for default addresses which the host lacks, as macOS does. The default lab,
 * each seat and each temporary lab has a block of fifty: two for each node, and the last ten for services. The
 * blocks, and the ports behind the relay, end below 49152, where macOS begins to choose the ports of connections.
 *
 * @param hasAddress whether the host can bind an address
 */
public record SharedLoopback(Predicate<String> hasAddress) {
    public static final int PORTS_PER_NODE = 2;

    private static final int BLOCK_SIZE = 50;
    private static final int SERVICE_PORTS = 10;

    /** The default lab's block begins at 12379, which a reader of 2379 recognizes. */
    private static final int DEFAULT_LAB_OFFSET = 10_000;

    private static final int FIRST_SEAT_BLOCK = 13_000;
    private static final int FIRST_TEMPORARY_BLOCK = 18_000;
    private static final int TEMPORARY_BLOCKS = 80;
    private static final int FIRST_EPHEMERAL_PORT = 49_152;
    private static final int FIRST_NODE = 2;
    private static final Pattern DEFAULT_ADDRESS =
            Pattern.compile("127\\.(?:0\\.0|1\\.(?<seat>[1-9][0-9]?))\\.(?<host>[0-9]+)");

    public static SharedLoopback ofThisMachine() {
        return new SharedLoopback(it -> HostPorts.canListen(it, 0));
    }

    /** Places all nodes of a new lab, unless its user has chosen their addresses. */
    public LabSpec applyTo(LabSpec lab) {
        var placed = new ArrayList<NodeSpec>();
        for (var node : lab.nodes()) {
            if (!node.local().endsWith("." + (FIRST_NODE + placed.size()))) {
                return lab;
            }
            placed.add(place(lab, node));
        }
        return lab.withNodes(placed);
    }

    /** Gives a new node of this lab its ports, if it has a default address that the host lacks. */
    public NodeSpec place(LabSpec lab, NodeSpec node) {
        var address = DEFAULT_ADDRESS.matcher(node.local());
        if (!lab.driver().equals(LocalDriver.NAME) || !address.matches() || hasAddress.test(node.local())) {
            return node;
        }
        var seat = address.group("seat");
        int block = seat == null ? defaultBlock(lab.ports()) : seatBlock(Integer.parseInt(seat));
        return node.withSharedPort(block + PORTS_PER_NODE * (Integer.parseInt(address.group("host")) - FIRST_NODE));
    }

    /** Labs that their {@code ports} keep apart stay apart. */
    private static int defaultBlock(Ports ports) {
        int above = ports.client() + DEFAULT_LAB_OFFSET;
        return above + BLOCK_SIZE < FIRST_EPHEMERAL_PORT ? above : ports.client() - DEFAULT_LAB_OFFSET;
    }

    static int seatBlock(int seat) {
        return FIRST_SEAT_BLOCK + seat * BLOCK_SIZE;
    }

    /** The first port of each block for temporary labs. */
    public static List<Integer> temporaryBlocks() {
        return IntStream.range(0, TEMPORARY_BLOCKS)
                .mapToObj(it -> FIRST_TEMPORARY_BLOCK + it * BLOCK_SIZE)
                .toList();
    }

    /** The port in a block of the service with this usual port. The usual ports differ in their last digit. */
    public static int servicePort(int block, int usualPort) {
        return block + BLOCK_SIZE - SERVICE_PORTS + usualPort % SERVICE_PORTS;
    }
}

package turtlelab.labctl.lab.room;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Relayed;

/**
 * A check that local nodes can bind their addresses and ports.
 */
public record Addresses(LiveLab lab, Loopback loopback) {

    /**
 * Offered only for a new lab: an existing one ignores changes to its file.
 */
    private static final String OTHERWISE =
            "take a free seat (--seat N), or choose other addresses or ports in lab.yaml";

    /**
 * Uses this machine's loopback addresses.
 */
    public Addresses(LiveLab lab) {
        this(lab, Loopback.ofThisMachine());
    }

    /**
 * The findings for these stopped nodes; remote nodes are skipped.
 */
    public List<Finding> findings(List<NodeSpec> nodes) {
        var here = nodes.stream().filter(this::isHere).toList();
        var lacking = loopback.lacking(here.stream().map(this::address).toList());
        var findings = new ArrayList<Finding>(loopback.lack(lacking).stream().toList());
        here.stream()
                .filter(node -> !lacking.contains(address(node)))
                .flatMap(this::doors)
                .forEach(findings::add);
        return findings;
    }

    /** Whether the node's address is one of this machine's own. */
    public boolean isHere(NodeSpec node) {
        return address(node).startsWith("127.");
    }

    private String address(NodeSpec node) {
        return lab.driver().place(node).address();
    }

    /**
 * A port in use is no problem if another labctl has started the node meanwhile.
 */
    private Stream<Finding> doors(NodeSpec node) {
        var ports = lab.lab().ports();
        var otherwise = lab.folder().isRecorded() ? "" : OTHERWISE;
        lab.lodge().relayed(node).of(ports).forEach(port -> awaitRelay(node, port));
        var behind =
                lab.lodge().wanted().orElse(Relayed.NONE).of(ports).stream().map(Relayed::behind);
        return Stream.concat(Stream.of(ports.client(), ports.peer()), behind)
                .map(port -> new Door(node.name(), address(node), port).look(otherwise))
                .filter(it -> !it.isProblem() || lab.process(node).isEmpty());
    }

    /**
 * The relay releases a port shortly after its daemon has exited.
 */
    private void awaitRelay(NodeSpec node, int port) {
        try {
            Deadline.in(Duration.ofSeconds(5), lab.time())
                    .await(
                            Duration.ofMillis(20),
                            () ->
                                    Loopback.canListen(address(node), port)
                                            || lab.process(node).isPresent());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

package turtlelab.labctl.warden;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.room.ConnectionOwners;

/**
 * A cache of the nodes' processes. Querying a container or machine is expensive, so it is rare.
 */
final class Daemons {

    private static final boolean HAS_PROC = Files.exists(Path.of("/proc/self"));

    private volatile Map<NodeSpec, NodeProcess> seen = Map.of();
    private Deadline next = Deadline.in(Duration.ZERO, Clock.SYSTEM);
    private long edition;
    private final ConnectionOwners owners =
            new ConnectionOwners(
                    () -> seen.values().stream().map(NodeProcess::pid).toList(), Clock.SYSTEM);

    void look(LiveLab lab, Book.Page page) {
        boolean areHere = !lab.driver().carriesTheDaemon();
        if (page.edition() == edition
                && !(next.isOver() && (areHere || !page.faults().isEmpty()))) {
            return;
        }
        var now = new HashMap<NodeSpec, NodeProcess>();
        for (var node : lab.lab().nodes()) {
            ask(lab, node).ifPresent(it -> now.put(node, it));
        }
        seen = now;
        edition = page.edition();
        next =
                Deadline.in(
                        areHere && HAS_PROC ? Duration.ZERO : lab.driver().patience().dividedBy(4),
                        lab.time());
    }

    private static Optional<NodeProcess> ask(LiveLab lab, NodeSpec node) {
        try {
            return lab.process(node);
        } catch (MachineLost _) {
            return Optional.empty();
        }
    }

    Optional<NodeProcess> of(NodeSpec node) {
        return Optional.ofNullable(seen.get(node));
    }

    /**
 * The node that opened this connection. On loopback all share one address, so the PID decides.
 */
    Optional<NodeSpec> calling(InetSocketAddress from, InetSocketAddress to) {
        var daemons = seen.entrySet().stream();
        if (!from.getAddress().isLoopbackAddress()) {
            return daemons.map(Map.Entry::getKey)
                    .filter(it -> it.vm().equals(from.getAddress().getHostAddress()))
                    .findFirst();
        }
        long owner = owners.find(from, to).orElse(-1L);
        return daemons.filter(it -> it.getValue().pid() == owner)
                .map(Map.Entry::getKey)
                .findFirst();
    }
}

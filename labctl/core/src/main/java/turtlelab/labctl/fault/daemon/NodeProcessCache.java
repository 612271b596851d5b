package turtlelab.labctl.fault.daemon;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.host.ProcFs;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.ConnectionOwners;

/** A cache of the nodes' processes. Querying a container or machine is expensive, so it is rare. */
final class NodeProcessCache {

    private static final boolean HAS_PROC = ProcFs.exists();

    private volatile Map<NodeSpec, NodeProcess> processes = Map.of();
    private Deadline nextRefresh = Deadline.in(Duration.ZERO, Clock.SYSTEM);
    private long version;
    private final ConnectionOwners owners = new ConnectionOwners(
            () -> processes.values().stream().map(NodeProcess::pid).toList(), Clock.SYSTEM);

    void refresh(LiveLab lab, FaultStore.Contents state) {
        boolean areLocal = !lab.driver().hasInstalledDaemon();
        if (state.edition() == version
                && !(nextRefresh.isOver() && (areLocal || !state.faults().isEmpty()))) {
            return;
        }
        var now = new HashMap<NodeSpec, NodeProcess>();
        for (var node : lab.spec().nodes()) {
            lookUp(lab, node).ifPresent(it -> now.put(node, it));
        }
        processes = now;
        version = state.edition();
        // A node must be known before it connects to its peers, even where that costs a run of ps.
        boolean mayStart = now.size() < lab.spec().nodes().size();
        nextRefresh = Deadline.in(
                areLocal && (HAS_PROC || mayStart)
                        ? Duration.ZERO
                        : lab.driver().requestTimeout().dividedBy(4),
                lab.time());
    }

    private static Optional<NodeProcess> lookUp(LiveLab lab, NodeSpec node) {
        try {
            return lab.process(node);
        } catch (MachineLostException _) {
            return Optional.empty();
        }
    }

    Optional<NodeProcess> of(NodeSpec node) {
        return Optional.ofNullable(processes.get(node));
    }

    /**
     * The node that opened this connection. On loopback all share one address, so the PID decides.
     */
    Optional<NodeSpec> ownerOf(InetSocketAddress from, InetSocketAddress to) {
        var daemons = processes.entrySet().stream();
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

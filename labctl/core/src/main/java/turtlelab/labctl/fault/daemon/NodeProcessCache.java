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
    private final MachineBackoff backoff;
    private final ConnectionOwners owners = new ConnectionOwners(
            () -> processes.values().stream().map(NodeProcess::pid).toList(), Clock.SYSTEM);

    NodeProcessCache(MachineBackoff backoff) {
        this.backoff = backoff;
    }

    /** Makes the next refresh ask every node. */
    void invalidate() {
        version = -1;
    }

    void refresh(LiveLab lab, FaultStore.Contents state) {
        boolean areLocal = !lab.driver().hasInstalledDaemon();
        boolean hasChanged = state.edition() != version;
        boolean isDue = hasChanged
                || (nextRefresh.isOver() && (areLocal || !state.faults().isEmpty()));
        var now = new HashMap<NodeSpec, NodeProcess>();
        for (var node : lab.spec().nodes()) {
            boolean asks = backoff.lossOf(node).isEmpty() ? isDue : hasChanged || backoff.isRetryDue(node);
            var process = asks ? lookUp(lab, node) : of(node);
            process.ifPresent(it -> now.put(node, it));
        }
        processes = now;
        version = state.edition();
        if (!isDue) {
            return;
        }
        // A node must be known before it connects to its peers, even where that costs a run of ps.
        boolean mayStart = now.size() < lab.spec().nodes().size();
        nextRefresh = Deadline.in(
                areLocal && (HAS_PROC || mayStart)
                        ? Duration.ZERO
                        : lab.driver().requestTimeout().dividedBy(4),
                lab.time());
    }

    private Optional<NodeProcess> lookUp(LiveLab lab, NodeSpec node) {
        try {
            var process = lab.process(node);
            backoff.recordResponse(node);
            return process;
        } catch (MachineLostException e) {
            backoff.recordLoss(node, e);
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

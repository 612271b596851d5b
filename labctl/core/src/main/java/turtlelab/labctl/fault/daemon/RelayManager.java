package turtlelab.labctl.fault.daemon;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.UrlAuthority;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.relay.LinkFaultTable;
import turtlelab.labctl.fault.relay.MessageHoldQueue;
import turtlelab.labctl.fault.relay.Relay;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;

/**
 * A manager of one relay per port of each listening node; a dead node's port refuses connections.
 */
final class RelayManager {

    private static final int BACKLOG = 512;

    private static final String UNKNOWN_PEER = "(stranger)";

    private final NodeProcessCache processes;
    private final MessageHoldQueue holdQueue;
    private final LinkFaultTable faultTable = new LinkFaultTable(Clock.SYSTEM, new SplittableRandom());
    private final Map<RelayKey, Relay> open = new HashMap<>();
    private final Set<NodeSpec> starting = new HashSet<>();
    private final ResetSchedule resets = new ResetSchedule();
    private Set<RelayLink> dropped = Set.of();

    private record RelayKey(NodeSpec node, long pid, UrlAuthority address) {}

    RelayManager(NodeProcessCache processes, MessageHoldQueue holdQueue) {
        this.holdQueue = holdQueue;
        this.processes = processes;
    }

    /** Closes relays whose process is gone, and opens those that this node lacks. */
    void reconcile(LiveLab lab, NodeSpec node) throws IOException {
        for (var each = open.entrySet().iterator(); each.hasNext(); ) {
            var entry = each.next();
            if (!entry.getValue().isOpen()
                    || pid(entry.getKey().node()) != entry.getKey().pid()) {
                entry.getValue().close();
                each.remove();
            }
        }
        starting.remove(node);
        for (var address : lab.faultDaemon().relayModeOf(node).of(lab.placement(node))) {
            var key = new RelayKey(node, pid(node), address);
            if (key.pid() != 0 && !open.containsKey(key)) {
                open(lab, key);
            }
        }
    }

    /** Whether a node is running but not listening yet. */
    boolean hasStartingNodes() {
        return !starting.isEmpty();
    }

    private long pid(NodeSpec node) {
        return processes.of(node).map(NodeProcess::pid).orElse(0L);
    }

    private void open(LiveLab lab, RelayKey key) throws IOException {
        var host = key.address().host();
        var front = new InetSocketAddress(host, key.address().port());
        var upstream =
                new InetSocketAddress(host, RelayMode.backendPort(key.address().port()));
        if (!ClientEndpoints.listens(upstream)) {
            starting.add(key.node());
            return;
        }
        var socket = lab.driver().socket(key.node());
        try {
            socket.bind(front, BACKLOG);
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "the relay cannot listen on %s:%d (%s): see `labctl doctor`"
                            .formatted(host, key.address().port(), IoErrors.describe(e)),
                    e);
        }
        Function<InetSocketAddress, String> caller = key.address()
                        .equals(lab.placement(key.node()).client())
                ? _ -> RelayLink.CLIENTS
                : from -> processes.ownerOf(from, front).map(NodeSpec::name).orElse(UNKNOWN_PEER);
        open.put(
                key,
                new Relay(
                        socket,
                        upstream,
                        caller.andThen(it -> new RelayLink(it, key.node().name())),
                        faultTable,
                        holdQueue));
    }

    void set(EffectiveFaults effective, boolean firewallDrops) {
        var faults = new HashMap<>(effective.linkFaults());
        var toReset = new HashSet<>(dropped);
        dropped = faults.entrySet().stream()
                .filter(it -> firewallDrops && it.getValue().cut())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        // After a cut, TCP's backoff would delay the next retry by as long as the cut lasted.
        toReset.removeAll(dropped);
        if (firewallDrops) {
            faults.replaceAll((_, it) -> it.withoutDrops());
        }
        faultTable.set(faults);
        toReset.addAll(resets.takeDue(effective));
        open.values().forEach(relay -> relay.reset(toReset));
    }

    /** Ends all relays. Connections of a relay that was closed earlier end once nothing holds up their data. */
    void abort() throws IOException {
        for (var relay : open.values()) {
            relay.abort();
        }
        faultTable.set(Map.of());
    }
}

package turtlelab.labctl.fault.daemon;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.relay.LinkFaultTable;
import turtlelab.labctl.fault.relay.MessageHoldQueue;
import turtlelab.labctl.fault.relay.Relay;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.fault.traffic.ClientFaults;
import turtlelab.labctl.fault.traffic.TrafficRecorder;
import turtlelab.labctl.lab.LiveLab;

/** A manager of one relay per named client and node; a dead node's endpoints refuse connections. */
final class ClientRelayManager {
    private static final int BACKLOG = 128;

    private final MessageHoldQueue holdQueue;
    private final TrafficRecorder traffic;

    /** Apart from the nodes' table, since no firewall sees these links. */
    private final LinkFaultTable faultTable = new LinkFaultTable(Clock.SYSTEM, new SplittableRandom());

    private final Map<ClientEndpoints.Endpoint, Relay> open = new HashMap<>();
    private final ResetSchedule resets = new ResetSchedule();

    private boolean hasStartingNodes;
    private List<Fault> breaking = List.of();
    private List<ClientEndpoints.Endpoint> mapped = List.of();

    ClientRelayManager(MessageHoldQueue holdQueue, TrafficRecorder traffic) {
        this.traffic = traffic;
        this.holdQueue = holdQueue;
    }

    /** Whether an endpoint waits for its node to listen. */
    boolean hasStartingNodes() {
        return hasStartingNodes;
    }

    /** Opens and closes relays, and applies the faults of their links. */
    void reconcile(LiveLab lab, EffectiveFaults effective) throws IOException {
        var clients = new ClientEndpoints(lab);
        hasStartingNodes = false;
        var wanted = clients.all();
        var names =
                wanted.stream().map(ClientEndpoints.Endpoint::client).distinct().toList();
        traffic.retainClients(names);
        if (!wanted.equals(mapped)) { // it reads the nodes' settings
            names.forEach(it -> traffic.setEndpoints(it, clients.mapAdvertisedUrls(it)));
            mapped = wanted;
        }
        applyOutages(names, effective);
        faultTable.set(effective.linkFaults());
        var due = resets.takeDue(effective);
        open.values().forEach(it -> it.reset(due));
        for (var gone :
                open.keySet().stream().filter(it -> !wanted.contains(it)).toList()) {
            var relay = Objects.requireNonNull(open.remove(gone));
            relay.close();
            relay.reset(List.of(link(gone)));
        }
        for (var node : lab.spec().nodes()) {
            var own =
                    wanted.stream().filter(it -> it.node().equals(node.name())).toList();
            if (!own.isEmpty()) {
                reconcile(clients, node, own);
            }
        }
    }

    /** Must precede the end of a cut, so that the events that it has held back are lost and not delivered. */
    private void applyOutages(List<String> clients, EffectiveFaults effective) {
        for (var client : clients) {
            var losing = findLatest(effective, FaultKind.LOSE_RESPONSE, client);
            var faults = new ClientFaults(
                    findLatest(effective, FaultKind.SILENCE, client)
                            .map(Fault::id)
                            .orElse(0),
                    losing.map(Fault::id).orElse(0),
                    losing.map(Fault::writtenPrefix).orElse(""),
                    findLatest(effective, FaultKind.BREAK_TWICE, client).isPresent());
            traffic.setFaults(client, faults);
            if (traffic.takeReset(client)) {
                open.forEach((endpoint, relay) -> relay.reset(List.of(new RelayLink(client, endpoint.node()))));
            }
        }
        resetAfterEndedBreaks(effective);
        faultTable.wakeConnections();
    }

    /** Must follow the update of the clients' faults, or a quick client's new watch would never get its events. */
    private void resetAfterEndedBreaks(EffectiveFaults effective) {
        var active = effective.faults().stream()
                .filter(it ->
                        it.kind().outage().filter(OutageKind::breaksWatches).isPresent())
                .toList();
        for (var fault : breaking) {
            if (!active.contains(fault)) {
                open.values().forEach(it -> it.reset(fault.links()));
            }
        }
        breaking = active;
    }

    private static Optional<Fault> findLatest(EffectiveFaults effective, FaultKind kind, String client) {
        return effective.of(kind).filter(it -> it.touches(client)).max(Comparator.comparingInt(Fault::id));
    }

    private void reconcile(ClientEndpoints clients, NodeSpec node, List<ClientEndpoints.Endpoint> endpoints)
            throws IOException {
        var lab = clients.lab();
        boolean isDead = !lab.driver().hasInstalledDaemon() && lab.process(node).isEmpty();
        var closed = new ArrayList<ClientEndpoints.Endpoint>();
        for (var endpoint : endpoints) {
            var relay = open.get(endpoint);
            if (relay == null || !relay.isOpen()) {
                closed.add(endpoint);
            } else if (isDead) {
                relay.close();
            }
        }
        hasStartingNodes |= !isDead && !closed.isEmpty();
        if (!isDead && !closed.isEmpty() && ClientEndpoints.listens(clients.upstream(node))) {
            for (var endpoint : closed) {
                open.put(endpoint, listen(clients, node, endpoint));
            }
        }
    }

    private Relay listen(ClientEndpoints clients, NodeSpec node, ClientEndpoints.Endpoint endpoint) throws IOException {
        var address = clients.address(node, endpoint.port());
        var socket = ServerSocketChannel.open(StandardProtocolFamily.INET);
        try {
            socket.bind(address, BACKLOG);
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "cannot listen on %s for the client %s (%s)"
                            .formatted(address, endpoint.client(), IoErrors.describe(e)),
                    e);
        }
        return new Relay(
                socket,
                clients.upstream(node),
                _ -> link(endpoint),
                faultTable,
                holdQueue,
                () -> clients.markUsed(endpoint.client()),
                () -> traffic.tap(link(endpoint)));
    }

    private static RelayLink link(ClientEndpoints.Endpoint endpoint) {
        return new RelayLink(endpoint.client(), endpoint.node());
    }

    /** Ends all relays. Connections of a relay that was closed earlier end once nothing holds up their data. */
    void abort() throws IOException {
        for (var relay : open.values()) {
            relay.abort();
        }
        faultTable.set(Map.of());
    }
}

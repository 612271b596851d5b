package turtlelab.labctl.fault.traffic;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The state of one named client, which follows from its events. The {@link TrafficRecorder}'s lock guards it. */
final class ClientTracker {
    private static final int MAX_LEASES = 1024;
    private static final int MAX_LISTED_WATCHES = 256;
    private static final int MAX_READS = 256;

    private final SequencedSet<RecordedConnection> connections = new LinkedHashSet<>();
    private final SequencedMap<Long, TrafficEvent.Lease> leases = new LinkedHashMap<>();
    private final SequencedMap<KeyRange, Read> reads = new LinkedHashMap<>();
    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
    private String lastNode = "";
    private String user = "";

    private volatile ClientFaults faults = ClientFaults.NONE;
    private Map<String, String> endpoints = Map.of();
    private int lastSpentFault;
    private boolean isResetDue;

    private record Read(String node, boolean isRepeated, boolean isSerializable) {}

    void setFaults(ClientFaults next) {
        var working = connections.stream().filter(it -> !it.isSilent()).toList();
        faults = next;
        working.stream().filter(RecordedConnection::isSilent).forEach(RecordedConnection::recordSilence);
    }

    ClientFaults faults() {
        return faults;
    }

    /** Returns true once for each fault that loses a response. */
    boolean takeResponseLoss() {
        boolean isDue = faults.losing() > lastSpentFault;
        lastSpentFault = Math.max(lastSpentFault, faults.losing());
        return isDue;
    }

    void requestReset() {
        isResetDue = true;
    }

    boolean takeReset() {
        boolean isDue = isResetDue;
        isResetDue = false;
        return isDue;
    }

    void setEndpoints(Map<String, String> byAdvertisedUrl) {
        endpoints = byAdvertisedUrl;
    }

    Map<String, String> endpoints() {
        return endpoints;
    }

    void add(RecordedConnection connection) {
        connections.add(connection);
    }

    void remove(RecordedConnection connection) {
        connections.remove(connection);
    }

    /** Takes an event, and the user of the latest login on its connection. */
    void update(String node, TrafficEvent event, String loginUser) {
        counts.merge(event.kind(), 1L, Long::sum);
        switch (event.kind()) {
            case CONNECTION, CONNECTION_LOST, CONNECTION_SILENCED, UNDECODED, FAILED, WATCH_CLOSED, WATCH_BROKEN -> {
                return;
            }
            case LEASE_GRANTED, LEASE_RENEWED -> leases.putLast(event.lease().id(), event.lease());
            case LEASE_REVOKED, LEASE_NOT_FOUND -> leases.remove(event.lease().id());
            case READ, SERIALIZABLE_READ ->
                event.keys().forEach(it -> noteRead(node, it, event.kind() == Kind.SERIALIZABLE_READ));
            case LOGIN -> user = loginUser;
            default -> {}
        }
        lastNode = node;
        if (leases.size() > MAX_LEASES) {
            leases.pollFirstEntry();
        }
    }

    private void noteRead(String node, KeyRange keys, boolean isSerializable) {
        reads.putFirst(keys, new Read(node, reads.containsKey(keys), isSerializable));
        if (reads.size() > MAX_READS) {
            reads.pollLastEntry();
        }
    }

    void forgetSession() {
        reads.clear();
        leases.clear();
        lastNode = "";
        user = "";
    }

    ClientState state() {
        var working =
                connections.reversed().stream().filter(it -> !it.isSilent()).toList();
        return new ClientState(
                working.size(),
                connections.size() - working.size(),
                working.stream()
                        .flatMap(RecordedConnection::watches)
                        .distinct()
                        .limit(MAX_LISTED_WATCHES)
                        .toList(),
                reads.entrySet().stream()
                        .filter(it -> it.getValue().isRepeated())
                        .map(it -> new ClientState.Poll(
                                it.getValue().node(), it.getKey(), it.getValue().isSerializable()))
                        .toList(),
                List.copyOf(leases.values()),
                lastNode,
                user,
                Map.copyOf(counts));
    }
}

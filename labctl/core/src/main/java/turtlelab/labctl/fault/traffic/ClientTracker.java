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

    private final SequencedSet<RecordedConnection> connections = new LinkedHashSet<>();
    private final SequencedMap<Long, TrafficEvent.Lease> leases = new LinkedHashMap<>();
    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
    private String lastNode = "";
    private String user = "";

    /** The ID of the active fault that silences the connections from before it; 0 for none. */
    private volatile int silencingFault;

    /** The ID of the active fault that loses a response; 0 for none. */
    private int losingFault;

    private int lastSpentFault;

    void setFaults(int silencing, int losing) {
        var working = connections.stream().filter(it -> !it.isSilent()).toList();
        silencingFault = silencing;
        working.stream().filter(RecordedConnection::isSilent).forEach(RecordedConnection::recordSilence);
        losingFault = losing;
    }

    int silencingFault() {
        return silencingFault;
    }

    /** Returns true once for each fault that loses a response. */
    boolean takeResponseLoss() {
        boolean isDue = losingFault > lastSpentFault;
        lastSpentFault = Math.max(lastSpentFault, losingFault);
        return isDue;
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
            case LOGIN -> user = loginUser;
            default -> {}
        }
        lastNode = node;
        if (leases.size() > MAX_LEASES) {
            leases.pollFirstEntry();
        }
    }

    void forgetSession() {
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
                List.copyOf(leases.values()),
                lastNode,
                user,
                Map.copyOf(counts));
    }
}

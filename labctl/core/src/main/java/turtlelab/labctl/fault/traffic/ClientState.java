package turtlelab.labctl.fault.traffic;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * What a named client has open, as far as its traffic shows.
 *
 * @param connections the number of its connections that are not silent
 * @param watches those on such connections, the newest connection's first
 * @param polls the ranges that it has read more than once, the latest first
 * @param leases those that it was granted or has renewed, and may still have
 * @param lastNode the node of its latest request; empty without one
 * @param user the user of its latest successful login; empty without one
 * @param counts the number of its events of each kind
 */
public record ClientState(
        int connections,
        int silentConnections,
        List<Watch> watches,
        List<Poll> polls,
        List<TrafficEvent.Lease> leases,
        String lastNode,
        String user,
        Map<Kind, Long> counts) {
    /** The daemon of an earlier release reports no polls. */
    public ClientState {
        polls = Objects.requireNonNullElse(polls, List.of());
    }

    /**
     * An open watch, and the node that serves it.
     *
     * @param delivered the revision of its latest event; 0 for none
     */
    public record Watch(String node, KeyRange keys, boolean onV2, long delivered) {}

    /** A range that is read repeatedly, and the node that has served it last. */
    public record Poll(String node, KeyRange keys, boolean isSerializable) {}

    public long count(Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }
}

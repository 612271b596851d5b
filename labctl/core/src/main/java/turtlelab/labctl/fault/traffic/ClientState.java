package turtlelab.labctl.fault.traffic;

import java.util.List;
import java.util.Map;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * What a named client has open, as far as its traffic shows.
 *
 * @param connections the number of its connections that are not silent
 * @param watches those on such connections, the newest connection's first
 * @param leases those that it was granted or has renewed, and may still have
 * @param lastNode the node of its latest request; empty without one
 * @param user the user of its latest successful login; empty without one
 * @param counts the number of its events of each kind
 */
public record ClientState(
        int connections,
        int silentConnections,
        List<Watch> watches,
        List<TrafficEvent.Lease> leases,
        String lastNode,
        String user,
        Map<Kind, Long> counts) {
    /** An open watch, and the node that serves it. */
    public record Watch(String node, KeyRange keys, boolean onV2) {}

    public long count(Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }
}

package turtlelab.labctl.fault.outage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.KeyRange;

/** The prefixes whose keys change during an outage, as a means to choose among a client's watches and members. */
record OutageAim(List<String> prefixes) {
    boolean isWatchedBy(ClientState client) {
        return client.watches().stream().anyMatch(it -> changes(it.keys()));
    }

    boolean isUsedBy(ClientState client) {
        return isWatchedBy(client) || client.polls().stream().anyMatch(it -> changes(it.keys()));
    }

    /**
     * The node that serves the changing keys to the client, by a watch or else by reads. Failing that, it is the node
     * of the watch with the latest event, or of the latest request; empty without any.
     */
    String pickMember(ClientState client) {
        var latestFirst = client.watches().stream()
                .sorted(Comparator.comparingLong(ClientState.Watch::delivered).reversed())
                .toList();
        var candidates = new ArrayList<String>();
        latestFirst.stream().filter(it -> changes(it.keys())).forEach(it -> candidates.add(it.node()));
        client.polls().stream().filter(it -> changes(it.keys())).forEach(it -> candidates.add(it.node()));
        latestFirst.forEach(it -> candidates.add(it.node()));
        return candidates.isEmpty() ? client.lastNode() : candidates.getFirst();
    }

    private boolean changes(KeyRange keys) {
        return prefixes.stream().anyMatch(keys::overlaps);
    }
}

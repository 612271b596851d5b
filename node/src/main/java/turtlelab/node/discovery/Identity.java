package turtlelab.node.discovery;

import java.util.List;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Peer;

/**
 * A node's permanent identity, written once before any other data.
 * @param name the name at the first start; it may change later
 * @param founders the members that a new cluster's log begins with; empty on a node that joined, which replicates the log from its peers
 */
public record Identity(ClusterId cluster, MemberId member, String name, List<Peer> founders) {
    public Identity {
        founders = List.copyOf(founders);
    }

    public boolean founder() {
        return !founders.isEmpty();
    }
}

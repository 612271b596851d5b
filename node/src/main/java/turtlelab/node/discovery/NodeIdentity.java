package turtlelab.node.discovery;

import java.util.List;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Peer;

/**
 * A node's permanent identity, written once before any other data.
 *
 * @param name the name at the first start; it may change later
 * @param initialMembers the members that a new cluster's log begins with; empty on a node that
 *     joined, which replicates the log from its peers
 */
public record NodeIdentity(ClusterId cluster, MemberId member, String name, List<Peer> initialMembers) {
    public NodeIdentity {
        initialMembers = List.copyOf(initialMembers);
    }

    public boolean isInitialMember() {
        return !initialMembers.isEmpty();
    }
}

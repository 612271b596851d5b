package turtlelab.labctl.stage;

import java.util.List;
import java.util.Set;
import turtlelab.drivers.api.NodeSpec;

/** What fake nodes agree on. */
interface FakeCluster {

    /** The nodes that run, by name. */
    List<NodeSpec> running();

    /** All that have run once and were not removed, by name. */
    List<NodeSpec> members();

    /** Members that the cluster was founded with, and that have never run. */
    List<NodeSpec> silentFounders();

    /** Whether the node has no answer to who leads, this time. */
    boolean isSilent(NodeSpec node);

    /** A member of this ID is none any more. */
    void remove(long id);

    /** Whether there is an alarm that the node's data differ from the others'. */
    boolean isCorrupt(NodeSpec node);

    /** That alarm is over. */
    void disarm(long id);

    /** Hosts of members that have no vote, whether they run or not. */
    Set<String> learners();

    /** Whether the node says that it is not well, this time. */
    boolean complains(NodeSpec node);

    /** The ID of the cluster that the node takes itself to be in. */
    String clusterId(NodeSpec node);

    /** The member ID of whoever lives at a host. */
    default long id(String host) {
        return 1L + Math.floorMod(host.hashCode(), 100_000);
    }

    /** The member ID of the first that runs. */
    default long leader() {
        return running().isEmpty() ? 0 : id(running().getFirst().local());
    }
}

package turtlelab.labctl.stage;

import java.util.List;
import java.util.Set;
import turtlelab.drivers.api.NodeSpec;

/**
 * The cluster state shared by fake nodes.
 */
interface FakeLabCluster {

    /** The nodes that run, by name. */
    List<NodeSpec> running();

    /** All that have run once and were not removed, by name. */
    List<NodeSpec> members();

    /**
 * Initial members that have never run.
 */
    List<NodeSpec> unstartedMembers();

    /**
 * Whether the node fails to respond to this status request.
 */
    boolean isUnresponsive(NodeSpec node);

    /**
 * Removes the member with this ID.
 */
    void remove(long id);

    /**
 * Whether the node has a CORRUPT alarm.
 */
    boolean isCorrupt(NodeSpec node);

    /**
 * Disarms that alarm.
 */
    void disarm(long id);

    /**
 * The hosts of learners, running or not.
 */
    Set<String> learners();

    /**
 * Whether the node reports itself unhealthy this time.
 */
    boolean reportsUnhealthy(NodeSpec node);

    /**
 * The cluster ID that the node reports.
 */
    String clusterId(NodeSpec node);

    /**
 * The ID of the member on this host.
 */
    default long id(String host) {
        return 1L + Math.floorMod(host.hashCode(), 100_000);
    }

    /**
 * The member ID of the first running node.
 */
    default long leader() {
        return running().isEmpty() ? 0 : id(running().getFirst().local());
    }
}

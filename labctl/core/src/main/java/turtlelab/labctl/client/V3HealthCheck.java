package turtlelab.labctl.client;

import java.io.IOException;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RangeQuery;

/**
 * The checks of {@code /health}, made with v3 requests that write nothing. etcd 3.4 and 3.5 may answer {@code /health}
 * through the Raft log, with an entry on which etcd 3.6 panics.
 *
 * @param node a client without a login, since a login is written to the log too
 */
public record V3HealthCheck(GatewayCluster node) {
    /** The key that is read, by which lessons tell this check from a participant's requests. */
    public static final String KEY = "labctl/health";

    /** Why the node is not healthy, in the words of {@code /health}; empty if it is. */
    String findProblem(boolean ignoresSpace) throws IOException, GatewayException {
        var errors = String.join(" ", node.statusErrors());
        if (errors.contains("alarm:CORRUPT")) {
            return "ALARM CORRUPT";
        }
        if (errors.contains("alarm:NOSPACE") && !ignoresSpace) {
            return "ALARM NOSPACE";
        }
        return errors.contains("no leader") ? "RAFT NO LEADER" : read();
    }

    private String read() throws IOException, GatewayException {
        try {
            var _ = node.keys().read(RangeQuery.of(KEY).countOnly());
            return "";
        } catch (GatewayException e) {
            if (e.isFromLearner()) { // it serves no such read, and never forgets a leader by itself
                return node.activePeers().getOrDefault(node.status().leader(), false) ? "" : "RAFT NO LEADER";
            }
            // etcd checks the permission only after a quorum has confirmed the read.
            return e.isDenied() ? "" : "RANGE ERROR: " + e.getMessage();
        } catch (IOException _) {
            return "RANGE ERROR: no answer to a linearizable read";
        }
    }
}

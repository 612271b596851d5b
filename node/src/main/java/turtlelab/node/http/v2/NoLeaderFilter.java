package turtlelab.node.http.v2;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import turtlelab.node.http.v2.wire.V2EventJson;
import turtlelab.node.http.v2.wire.V2Replies;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Result;

/**
 * A filter that returns 503 with a reason until this member has seen its first leader. etcd accepts
 * the connection and hangs instead.
 */
final class NoLeaderFilter implements Handler {
    private final Replica replica;

    NoLeaderFilter(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void handle(Context ctx) {
        if (isRejecting()) {
            var reason = "this member has not seen a leader yet";
            var error = new V2Result.Error(V2Code.LEADER_ELECTION, reason, 0);
            V2Replies.refuse(ctx, replica, 503, V2EventJson.of(error));
        }
    }

    /** Whether this member has never seen a leader. */
    private boolean isRejecting() {
        return !replica.status().hasLeader() && isVersionUndecided();
    }

    /**
     * The first leader starts by setting the cluster version, which is replicated to every member.
     */
    private boolean isVersionUndecided() {
        return replica.state().clusterVersion().equals("not_decided");
    }
}

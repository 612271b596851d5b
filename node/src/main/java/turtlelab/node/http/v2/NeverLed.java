package turtlelab.node.http.v2;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import turtlelab.node.http.v2.wire.EventJson;
import turtlelab.node.http.v2.wire.Replies;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Result;

/**
 * A filter that returns 503 with a reason until this member has seen its first leader. etcd accepts the connection and hangs instead.
 */
final class NeverLed implements Handler {
    private final Replica replica;

    NeverLed(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void handle(Context ctx) {
        if (isSilent()) {
            var reason = "this member has not seen a leader yet";
            var error = new V2Result.Error(V2Code.LEADER_ELECTION, reason, 0);
            Replies.refuse(ctx, replica, 503, EventJson.of(error));
        }
    }

    /**
 * Whether this member has never seen a leader.
 */
    private boolean isSilent() {
        return !replica.status().hasLeader() && isUndecided();
    }

    /**
 * The first leader starts by setting the cluster version, which is replicated to every member.
 */
    private boolean isUndecided() {
        return replica.state().clusterVersion().equals("not_decided");
    }
}

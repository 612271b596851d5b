package turtlelab.node.http.v2;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import turtlelab.node.http.v2.wire.V2EventJson;
import turtlelab.node.http.v2.wire.V2Replies;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Result;

/**
 * A filter that rejects key requests while this member's data is known to be corrupt. After a
 * start, requests wait for the corruption check. The members API stays available, since it is
 * needed to replace the member.
 */
final class V2CorruptionFilter implements Handler {
    private final Replica replica;

    V2CorruptionFilter(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void handle(Context ctx) {
        var gate = replica.maintenance().corruptionGate();
        gate.settled().join();
        if (gate.isCorrupt()) {
            var reason = "etcdserver: corrupt cluster";
            var error = new V2Result.Error(V2Code.RAFT_INTERNAL, reason, 0);
            V2Replies.refuse(ctx, replica, 500, V2EventJson.of(error));
        }
    }
}

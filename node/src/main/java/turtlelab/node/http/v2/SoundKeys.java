package turtlelab.node.http.v2;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import turtlelab.node.http.v2.wire.EventJson;
import turtlelab.node.http.v2.wire.Replies;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Result;

/**
 * Shows keys to nobody while this member's data are known to be wrong; after a start, until that is
 * known, whoever asks waits. Members are listed all the same: that is how such a one is replaced.
 */
final class SoundKeys implements Handler {
    private final Replica replica;

    SoundKeys(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void handle(Context ctx) {
        var soundness = replica.upkeep().soundness();
        soundness.settled().join();
        if (soundness.isWrong()) {
            var reason = "etcdserver: corrupt cluster";
            var error = new V2Result.Error(V2Code.RAFT_INTERNAL, reason, 0);
            Replies.refuse(ctx, replica, 500, EventJson.of(error));
        }
    }
}

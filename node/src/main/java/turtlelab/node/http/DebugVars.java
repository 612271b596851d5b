package turtlelab.node.http;

import io.javalin.http.Context;
import java.util.Map;
import turtlelab.common.base.Json;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.replica.Replica;

/** The handler of {@code /debug/vars}: Raft status and alarms, unauthenticated as in etcd. */
record DebugVars(Replica replica, ServerInfo info) {
    void serve(Context request) {
        var status = replica.status();
        var raft = Map.of(
                "id",
                replica.self().hex(),
                "lead",
                status.leader().hex(),
                "term",
                status.term(),
                "commit",
                status.commitIndex(),
                "applied",
                status.appliedIndex());
        var alarms = replica.state().alarms().stream()
                .map(it -> it.member().hex() + " " + it.alarm())
                .toList();
        var own = Map.of(
                "revision",
                replica.state().kv().revision(),
                "learner",
                status.role() == RaftRole.LEARNER,
                "version",
                info.version(),
                "alarms",
                alarms);
        request.contentType("application/json").result(Json.write(Map.of("raft.status", raft, "turtled", own)));
    }
}

package turtlelab.node.http.v2.auth;

import io.javalin.http.Context;
import java.util.List;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.http.v2.wire.RaftFailures;
import turtlelab.node.http.v2.wire.ReplicaFutures;
import turtlelab.node.http.v2.wire.V2Replies;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Outcome.Reason;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.v2.auth.V2AuthCommand;
import turtlelab.node.state.v2.auth.V2AuthResult;

/** A helper that proposes a user or role change and responds with its outcome. */
record V2AuthProposer(Replica replica) {
    void propose(Context ctx, V2AuthCommand command) throws InterruptedException {
        respond(ctx, command, outcome(command));
    }

    /**
     * Puts a user with an empty role list, which etcd distinguishes from an absent one. Uses two
     * existing commands, because a new command would stop older members.
     */
    void putWithEmptyRoles(Context ctx, V2AuthCommand.PutUser put) throws InterruptedException {
        var create = new V2AuthCommand.CreateUser(put.name(), put.hash(), List.of());
        var outcome = outcome(create);
        if (outcome instanceof Outcome.Applied(ApplyResult.V2Auth(V2AuthResult.Refused _), var _, var _)) {
            outcome = outcome(put);
        }
        respond(ctx, put, outcome);
    }

    private Outcome outcome(V2AuthCommand command) throws InterruptedException {
        return ReplicaFutures.awaitOr(
                replica.execute(new Command.V2Auth(command)), () -> new Outcome.Unknown(Reason.TIMED_OUT));
    }

    private static void respond(Context ctx, V2AuthCommand command, Outcome outcome) {
        switch (outcome) {
            case Outcome.Applied(ApplyResult.V2Auth(var answer), var _, var _) -> sendResult(ctx, command, answer);
            case Outcome.Applied(ApplyResult.Refused(var why), var _, var _) ->
                V2Replies.message(ctx, 400, EtcdError.of(why).text());
            case Outcome.Applied(var other, var _, var _) -> V2Replies.message(ctx, 500, other.toString());
            case Outcome.NotApplied(var reason) -> V2Replies.message(ctx, 500, RaftFailures.text(reason));
            case Outcome.Unknown(var reason) -> V2Replies.message(ctx, 500, RaftFailures.text(reason));
        }
    }

    private static void sendResult(Context ctx, V2AuthCommand command, V2AuthResult answer) {
        switch (answer) {
            case V2AuthResult.Done() -> ctx.status(200).header("Content-Type", "application/json");
            case V2AuthResult.OfUser(var user, var created) -> {
                // etcd reports 201 only if the request named no roles.
                boolean isCreated = created && command instanceof V2AuthCommand.PutUser;
                V2Replies.json(ctx, isCreated ? 201 : 200, AuthJson.changed(user));
            }
            case V2AuthResult.OfRole(var role, var created) ->
                V2Replies.json(ctx, created ? 201 : 200, AuthJson.of(role));
            case V2AuthResult.Refused(var reason, var text) -> {
                int status = switch (reason) {
                    case INVALID -> 400;
                    case FORBIDDEN -> 403;
                    case MISSING -> 404;
                    case CONFLICT -> 409;
                };
                V2Replies.message(ctx, status, text);
            }
        }
    }
}

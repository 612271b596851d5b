package turtlelab.node.http.v2.auth;

import io.javalin.http.Context;
import java.util.List;
import turtlelab.node.http.v2.wire.RaftFailures;
import turtlelab.node.http.v2.wire.Replies;
import turtlelab.node.http.v2.wire.Waiting;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Outcome.Reason;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.Result;
import turtlelab.node.state.v2.auth.V2AuthAnswer;
import turtlelab.node.state.v2.auth.V2AuthCommand;

/**
 * A helper that proposes a user or role change and responds with its outcome.
 */
record AuthChanges(Replica replica) {
    void make(Context ctx, V2AuthCommand command) throws InterruptedException {
        tell(ctx, command, outcome(command));
    }

    /**
 * Puts a user with an empty role list, which etcd distinguishes from an absent one. Uses two existing commands, because a new command would stop older members.
 */
    void putWithEmptyRoles(Context ctx, V2AuthCommand.PutUser put) throws InterruptedException {
        var create = new V2AuthCommand.CreateUser(put.name(), put.hash(), List.of());
        var outcome = outcome(create);
        if (outcome instanceof Outcome.Applied(Result.V2Auth(V2AuthAnswer.Refused _), _, _)) {
            outcome = outcome(put);
        }
        tell(ctx, put, outcome);
    }

    private Outcome outcome(V2AuthCommand command) throws InterruptedException {
        return Waiting.awaitOr(
                replica.execute(new Command.V2Auth(command)),
                () -> new Outcome.Unknown(Reason.TIMED_OUT));
    }

    private static void tell(Context ctx, V2AuthCommand command, Outcome outcome) {
        switch (outcome) {
            case Outcome.Applied(Result.V2Auth(var answer), _, _) -> answer(ctx, command, answer);
            case Outcome.Applied(Result.Refused(var why), _, _)
                    when why == Rejection.REQUEST_TOO_LARGE ->
                    Replies.message(ctx, 400, "etcdserver: request is too large");
            case Outcome.Applied(var other, _, _) -> Replies.message(ctx, 500, other.toString());
            case Outcome.NotApplied(var reason) ->
                    Replies.message(ctx, 500, RaftFailures.text(reason));
            case Outcome.Unknown(var reason) ->
                    Replies.message(ctx, 500, RaftFailures.text(reason));
        }
    }

    private static void answer(Context ctx, V2AuthCommand command, V2AuthAnswer answer) {
        switch (answer) {
            case V2AuthAnswer.Done() -> ctx.status(200).header("Content-Type", "application/json");
            case V2AuthAnswer.OfUser(var user, var created) -> {
                // etcd reports 201 only if the request named no roles.
                boolean told = created && command instanceof V2AuthCommand.PutUser;
                Replies.json(ctx, told ? 201 : 200, AuthJson.changed(user));
            }
            case V2AuthAnswer.OfRole(var role, var created) ->
                    Replies.json(ctx, created ? 201 : 200, AuthJson.of(role));
            case V2AuthAnswer.Refused(var why, var text) -> {
                int status =
                        switch (why) {
                            case SENSELESS -> 400;
                            case FORBIDDEN -> 403;
                            case MISSING -> 404;
                            case CONFLICT -> 409;
                        };
                Replies.message(ctx, status, text);
            }
        }
    }
}

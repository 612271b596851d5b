package turtlelab.node.grpc.auth;

import io.grpc.Metadata;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.node.auth.Tokens;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Reply;
import turtlelab.node.grpc.stream.Conversation;
import turtlelab.node.grpc.stream.LateConversation;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Demand;

/**
 * A guard that authenticates calls, and applies {@link Rights} to those that bypass the Raft log.
 */
public record Guard(Replica replica, Optional<Tokens> tokens) {
    /**
 * Authenticates by token, else by certificate. A bad token is ignored while auth is disabled.
 */
    public Asker asker(Metadata headers) {
        var accounts = replica.state().accounts();
        if (!accounts.areInUse()) {
            return Asker.NOBODY;
        }
        var token = Credentials.token(headers);
        return token.isEmpty()
                ? Credentials.byCertificate(headers)
                : tokens.flatMap(it -> it.holder(token))
                        .orElse(accounts.enabled() ? Asker.IMPOSTOR : Asker.NOBODY);
    }

    /**
 * Checks a permission against the local state; empty if it is granted.
 */
    public Optional<EtcdError> refusal(Asker asker, Demand demand) {
        return replica.state().rights().refusal(asker, demand).map(EtcdError::of);
    }

    /**
 * Authorizes a read before and after it runs, since a permission may be revoked meanwhile.
 */
    public <A> Reply<A> reading(Asker asker, Demand demand, Supplier<Reply<A>> read) {
        var refusal = refusal(asker, demand);
        if (refusal.isPresent()) {
            return Reply.failed(refusal.get());
        }
        var reply = read.get();
        return refusal(asker, demand).map(Reply::<A>failed).orElse(reply);
    }

    /**
 * Wraps a call so that it requires a permission.
 */
    public <Q, A> UsersCall<Q, A> only(Demand demand, UsersCall<Q, A> call) {
        return (request, asker) ->
                refusal(asker, demand)
                        .map(it -> CompletableFuture.completedFuture(Reply.<A>failed(it)))
                        .orElseGet(() -> call.answer(request, asker));
    }

    /**
 * Wraps a cluster-wide change that cannot be authorized at apply time. It requires root, checked once this member has caught up.
 */
    public <Q, A> UsersCall<Q, A> governing(Function<Q, CompletableFuture<Reply<A>>> call) {
        UsersCall<Q, A> judged = only(Demand.Rank.ROOT, (request, _) -> call.apply(request));
        return (request, asker) ->
                replica.hasCaughtUp()
                        ? judged.answer(request, asker)
                        : upToDate(() -> judged.answer(request, asker));
    }

    /**
 * Wraps a stream so that, if opened without auth, it fails instead of sending once auth is enabled.
 */
    public <Q, A> StreamServer<Q, A> whileOpen(StreamServer<Q, A> server) {
        return (caller, headers) ->
                server.open(
                        replica.state().accounts().enabled()
                                ? caller
                                : new Unjudged<>(caller, replica),
                        headers);
    }

    /**
 * Runs the call after a ReadIndex.
 */
    public <A> CompletableFuture<Reply<A>> upToDate(Supplier<CompletableFuture<Reply<A>>> call) {
        return replica.readPoint()
                .thenCompose(
                        point ->
                                point.confirmed()
                                        ? call.get()
                                        : CompletableFuture.completedFuture(
                                                Reply.failed(EtcdError.of(point))));
    }

    /**
 * Authenticates and runs a call, catching up first if the token may be newer than local state.
 */
    public <Q, A> CompletableFuture<Reply<A>> call(
            UsersCall<Q, A> call, Q request, Metadata headers) {
        return isBehind(headers)
                ? upToDate(() -> call.answer(request, asker(headers)))
                : call.answer(request, asker(headers));
    }

    /**
 * Wraps a stream so that it requires a permission, catching up first if the token needs it.
 */
    public <Q, A> StreamServer<Q, A> before(Demand demand, StreamServer<Q, A> server) {
        StreamServer<Q, A> judged =
                (caller, headers) -> {
                    var refusal = refusal(asker(headers), demand);
                    refusal.ifPresent(caller::fail);
                    return refusal.isPresent() ? Conversation.over() : server.open(caller, headers);
                };
        return (caller, headers) -> {
            if (!isBehind(headers)) {
                return judged.open(caller, headers);
            }
            var late = new LateConversation<Q>(() -> {});
            var _ =
                    replica.readPoint()
                            .thenRun(() -> late.begin(judged.open(caller, headers)))
                            .exceptionally(bug -> LateConversation.fail(caller, bug));
            return late;
        };
    }

    private boolean isBehind(Metadata headers) {
        var token = Credentials.token(headers);
        return !token.isEmpty()
                && tokens.isPresent()
                && tokens.get().mayBeAhead(token, replica.state());
    }
}

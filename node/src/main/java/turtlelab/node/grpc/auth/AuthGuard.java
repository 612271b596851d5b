package turtlelab.node.grpc.auth;

import io.grpc.Metadata;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.node.auth.TokenProvider;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.grpc.stream.DeferredStreamListener;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;

/**
 * A guard that authenticates calls, and applies {@link Authorizer} to those that bypass the Raft
 * log.
 */
public record AuthGuard(Replica replica, Optional<TokenProvider> tokens) {
    /**
     * Authenticates by token, else by certificate. A bad token is ignored while auth is disabled.
     */
    public AuthInfo authenticate(Metadata headers) {
        var accounts = replica.state().accounts();
        if (!accounts.areInUse()) {
            return AuthInfo.ANONYMOUS;
        }
        var token = CredentialsInterceptor.token(headers);
        return token.isEmpty()
                ? CredentialsInterceptor.byCertificate(headers)
                : tokens.flatMap(it -> it.authenticate(token))
                        .orElse(accounts.enabled() ? AuthInfo.INVALID_TOKEN : AuthInfo.ANONYMOUS);
    }

    /** Checks a permission against the local state; empty if it is granted. */
    public Optional<EtcdError> check(AuthInfo auth, RequiredPermission required) {
        return replica.state().authorizer().rejection(auth, required).map(EtcdError::of);
    }

    /** Authorizes a read before and after it runs, since a permission may be revoked meanwhile. */
    public <A> RpcResult<A> authorizedRead(AuthInfo auth, RequiredPermission required, Supplier<RpcResult<A>> read) {
        var refusal = check(auth, required);
        if (refusal.isPresent()) {
            return RpcResult.failed(refusal.get());
        }
        var rpcResult = read.get();
        return check(auth, required).map(RpcResult::<A>failed).orElse(rpcResult);
    }

    /** Wraps a call so that it requires a permission. */
    public <Q, A> AuthenticatedCall<Q, A> require(RequiredPermission required, AuthenticatedCall<Q, A> call) {
        return (request, auth) -> check(auth, required)
                .map(it -> CompletableFuture.completedFuture(RpcResult.<A>failed(it)))
                .orElseGet(() -> call.handle(request, auth));
    }

    /**
     * Wraps a cluster-wide change that cannot be authorized at apply time. It requires root,
     * checked once this member has caught up.
     */
    public <Q, A> AuthenticatedCall<Q, A> requireRoot(Function<Q, CompletableFuture<RpcResult<A>>> call) {
        AuthenticatedCall<Q, A> authorized =
                require(RequiredPermission.Level.ROOT, (request, _) -> call.apply(request));
        return (request, auth) -> replica.hasCaughtUp()
                ? authorized.handle(request, auth)
                : afterReadIndex(() -> authorized.handle(request, auth));
    }

    /**
     * Wraps a stream so that, if opened without auth, it fails instead of sending once auth is
     * enabled.
     */
    public <Q, A> StreamServer<Q, A> failOnAuthEnable(StreamServer<Q, A> server) {
        return (sink, headers) ->
                server.open(replica.state().accounts().enabled() ? sink : new PreAuthSink<>(sink, replica), headers);
    }

    /** Runs the call after a ReadIndex. */
    public <A> CompletableFuture<RpcResult<A>> afterReadIndex(Supplier<CompletableFuture<RpcResult<A>>> call) {
        return replica.readIndex()
                .thenCompose(readIndex -> readIndex.confirmed()
                        ? call.get()
                        : CompletableFuture.completedFuture(RpcResult.failed(EtcdError.of(readIndex))));
    }

    /**
     * Authenticates and runs a call, catching up first if the token may be newer than local state.
     */
    public <Q, A> CompletableFuture<RpcResult<A>> call(AuthenticatedCall<Q, A> call, Q request, Metadata headers) {
        return isBehind(headers)
                ? afterReadIndex(() -> call.handle(request, authenticate(headers)))
                : call.handle(request, authenticate(headers));
    }

    /** Wraps a stream so that it requires a permission, catching up first if the token needs it. */
    public <Q, A> StreamServer<Q, A> wrap(RequiredPermission required, StreamServer<Q, A> server) {
        StreamServer<Q, A> authorized = (sink, headers) -> {
            var refusal = check(authenticate(headers), required);
            refusal.ifPresent(sink::fail);
            return refusal.isPresent() ? StreamListener.noop() : server.open(sink, headers);
        };
        return (sink, headers) -> {
            if (!isBehind(headers)) {
                return authorized.open(sink, headers);
            }
            var deferred = new DeferredStreamListener<Q>(() -> {});
            var _ = replica.readIndex()
                    .thenRun(() -> deferred.begin(authorized.open(sink, headers)))
                    .exceptionally(bug -> DeferredStreamListener.fail(sink, bug));
            return deferred;
        };
    }

    private boolean isBehind(Metadata headers) {
        var token = CredentialsInterceptor.token(headers);
        return !token.isEmpty() && tokens.isPresent() && tokens.get().mayBeAhead(token, replica.state());
    }
}

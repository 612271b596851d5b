package turtlelab.node.grpc.lease;

import com.google.protobuf.UnsafeByteOperations;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseLeasesRequest;
import turtlelab.api.LeaseLeasesResponse;
import turtlelab.api.LeaseRevokeRequest;
import turtlelab.api.LeaseRevokeResponse;
import turtlelab.api.LeaseStatus;
import turtlelab.api.LeaseTimeToLiveRequest;
import turtlelab.api.LeaseTimeToLiveResponse;
import turtlelab.node.base.HeapShares;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.lease.LeaseResult;
import turtlelab.node.lease.Lessor;
import turtlelab.node.replica.NonBlockingRead;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.KeyRange;

/** The unary calls of etcd's Lease service. */
public final class LeaseCalls {
    private static final int NO_LEASE = -1;

    /** A follower gets the names as Base64 text, which takes several times their length. */
    private static final long MAX_LISTED_KEY_BYTES = HeapShares.MAX_RESPONSE / 4;

    private final AuthGuard guard;
    private final Lessor lessor;
    private final ResponseHeaders headers;
    private final Executor readers;

    /**
     * Creates the calls.
     *
     * @param readers runs potentially large reads
     */
    public LeaseCalls(AuthGuard guard, Lessor lessor, Executor readers) {
        this.guard = guard;
        this.lessor = lessor;
        this.headers = new ResponseHeaders(guard.replica());
        this.readers = readers;
    }

    public CompletableFuture<RpcResult<LeaseGrantResponse>> grant(LeaseGrantRequest request, AuthInfo auth) {
        return lessor.grant(request.getID(), request.getTTL(), auth)
                .thenApply(grant -> RpcResult.of(
                        grant.outcome(),
                        _ -> LeaseGrantResponse.newBuilder()
                                .setHeader(headers.now())
                                .setID(grant.id())
                                .setTTL(grant.ttlSeconds())
                                .build()));
    }

    public CompletableFuture<RpcResult<LeaseRevokeResponse>> revoke(LeaseRevokeRequest request, AuthInfo auth) {
        return lessor.revoke(request.getID(), auth)
                .thenApply(outcome -> RpcResult.of(
                        outcome,
                        _ -> LeaseRevokeResponse.newBuilder()
                                .setHeader(headers.now())
                                .build()));
    }

    public CompletableFuture<RpcResult<LeaseTimeToLiveResponse>> timeToLive(
            LeaseTimeToLiveRequest request, AuthInfo auth) {
        return NonBlockingRead.runOrHandOff(() -> listsTooManyKeys(request), readers)
                .thenCompose(isTooLarge -> isTooLarge
                        ? CompletableFuture.completedFuture(RpcResult.failed(EtcdError.ANSWER_TOO_LARGE))
                        : askLeader(request, auth));
    }

    private boolean listsTooManyKeys(LeaseTimeToLiveRequest request) {
        var lease = request.getKeys() ? guard.replica().state().leases().find(request.getID()) : null;
        return lease != null && lease.keyBytes() > MAX_LISTED_KEY_BYTES;
    }

    private CompletableFuture<RpcResult<LeaseTimeToLiveResponse>> askLeader(
            LeaseTimeToLiveRequest request, AuthInfo auth) {
        return lessor.timeToLive(request.getID(), request.getKeys())
                .thenApplyAsync(
                        result -> guard.authorizedRead(
                                auth, permissionFor(result), () -> ttlResponse(request.getID(), result)),
                        readers);
    }

    public CompletableFuture<RpcResult<LeaseLeasesResponse>> leases(LeaseLeasesRequest request, AuthInfo auth) {
        return CompletableFuture.supplyAsync(
                () -> guard.authorizedRead(auth, new RequiredPermission.AllLeases(), this::list), readers);
    }

    private RpcResult<LeaseLeasesResponse> list() {
        var response = LeaseLeasesResponse.newBuilder().setHeader(headers.now());
        lessor.list().forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
        return RpcResult.ok(response.build());
    }

    private RpcResult<LeaseTimeToLiveResponse> ttlResponse(long id, LeaseResult result) {
        var response =
                LeaseTimeToLiveResponse.newBuilder().setHeader(headers.now()).setID(id);
        return switch (result) {
            case LeaseResult.Alive(var left, var granted, var keys) -> {
                response.setTTL(left).setGrantedTTL(granted);
                keys.forEach(key -> response.addKeys(UnsafeByteOperations.unsafeWrap(key.raw())));
                yield RpcResult.ok(response.build());
            }
            case LeaseResult.NotFound _ ->
                RpcResult.ok(response.setTTL(NO_LEASE).build());
            case LeaseResult.Failed(var reason) -> RpcResult.failed(EtcdError.of(reason));
            case LeaseResult.TimedOut _ -> RpcResult.failed(EtcdError.TIMED_OUT);
        };
    }

    /** Authorization uses the keys that the leader returned, not the local ones. */
    private static RequiredPermission permissionFor(LeaseResult result) {
        return result instanceof LeaseResult.Alive(var _, var _, var keys) && !keys.isEmpty()
                ? RequiredPermission.reading(keys.stream().map(KeyRange::single).toList())
                : RequiredPermission.Level.ANY_USER;
    }
}

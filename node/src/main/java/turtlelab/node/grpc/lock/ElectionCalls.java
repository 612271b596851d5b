package turtlelab.node.grpc.lock;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import turtlelab.api.CampaignRequest;
import turtlelab.api.CampaignResponse;
import turtlelab.api.LeaderKey;
import turtlelab.api.LeaderRequest;
import turtlelab.api.LeaderResponse;
import turtlelab.api.ProclaimRequest;
import turtlelab.api.ProclaimResponse;
import turtlelab.api.ResignRequest;
import turtlelab.api.ResignResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.ResponseMapper;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.lock.BlockingCall.Client;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.lease.concurrency.EnqueueResult;
import turtlelab.node.lease.concurrency.LockKey;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.KeyValue;
import turtlelab.node.state.mvcc.KvResult;

/** The calls of etcd's Election service. */
public final class ElectionCalls {
    private final AuthGuard guard;
    private final LockQueues queues;
    private final ResponseHeaders headers;

    public ElectionCalls(AuthGuard guard, LockQueues queues) {
        this.guard = guard;
        this.queues = queues;
        this.headers = new ResponseHeaders(guard.replica());
    }

    /** Waits until the candidate leads. */
    public StreamServer<CampaignRequest, CampaignResponse> campaign(OpenStreams streams) {
        return new BlockingCall<>(
                "campaign",
                guard,
                streams,
                it -> RequiredPermission.readingAndWriting(LockQueues.keysOf(bytes(it.getName()))),
                this::campaign);
    }

    /** Streams the current leader and every later change. */
    public StreamServer<LeaderRequest, LeaderResponse> observe(OpenStreams streams, PieceLoader loader) {
        return new BlockingCall<>(
                "observe",
                guard,
                streams,
                ElectionCalls::readPermission,
                (request, client) -> sendLeaders(request, client, loader));
    }

    /** The first leader is read linearizably. Without a quorum, etcd also ends the stream empty. */
    private void sendLeaders(LeaderRequest request, Client<LeaderResponse> client, PieceLoader loader)
            throws InterruptedException {
        if (!guard.replica().readIndex().join().confirmed()) {
            client.end();
            return;
        }
        var name = bytes(request.getName());
        var kv = guard.replica().state().kv();
        queues.observe(name, new LeaderReporter(kv, queues, name, headers, client, loader), client.waiter());
    }

    private void campaign(CampaignRequest request, Client<CampaignResponse> client) throws InterruptedException {
        var entry = queues.as(client.auth())
                .enqueue(bytes(request.getName()), request.getLease(), bytes(request.getValue()));
        switch (entry) {
            case EnqueueResult.Failed(var outcome) -> client.fail(LockErrors.of(outcome));
            case EnqueueResult.Queued queued -> {
                if (LockWait.await(queues.as(client.auth()), queued, client.waiter())
                        .isPresent()) {
                    // As in etcd, the revision of the candidate's put, however long it waited.
                    var header = headers.at(queued.revision());
                    client.finish(elected(request, queued.lockKey(), header));
                } else {
                    client.fail(EtcdError.SESSION_EXPIRED);
                }
            }
        }
    }

    private static CampaignResponse elected(CampaignRequest request, LockKey lockKey, ResponseHeader header) {
        return CampaignResponse.newBuilder()
                .setHeader(header)
                .setLeader(LeaderKey.newBuilder()
                        .setName(request.getName())
                        .setKey(UnsafeByteOperations.unsafeWrap(lockKey.key().raw()))
                        .setRev(lockKey.createRevision())
                        .setLease(lockKey.lease()))
                .build();
    }

    /** Updates the leader's value, if it is still the leader. */
    public CompletableFuture<RpcResult<ProclaimResponse>> proclaim(ProclaimRequest request, AuthInfo auth) {
        if (!request.hasLeader()) {
            return failed(EtcdError.NO_LEADER_FIELD);
        }
        if (request.getLeader().getKey().isEmpty()) {
            return failed(EtcdError.NO_LOCK_KEY);
        }
        return queues.as(auth)
                .set(lockKey(request.getLeader()), bytes(request.getValue()))
                .thenApply(outcome -> outcome instanceof Outcome.Applied done && isDone(done)
                        ? RpcResult.ok(ProclaimResponse.newBuilder()
                                .setHeader(headers.of(done))
                                .build())
                        : RpcResult.failed(LockErrors.of(outcome)));
    }

    private static boolean isDone(Outcome.Applied outcome) {
        return outcome.result() instanceof ApplyResult.Kv(KvResult.TxnDone(var succeeded, var _, var _), var _)
                && succeeded;
    }

    /** Returns the current leader. */
    public CompletableFuture<RpcResult<LeaderResponse>> leader(LeaderRequest request, AuthInfo auth) {
        Supplier<RpcResult<LeaderResponse>> lookup = () -> leader(queues.first(bytes(request.getName())));
        return guard.afterReadIndex(() ->
                        CompletableFuture.completedFuture(guard.authorizedRead(auth, readPermission(request), lookup)))
                .thenApply(LockErrors::translate);
    }

    private RpcResult<LeaderResponse> leader(LockQueues.Lookup lookup) {
        return lookup.found()
                .map(leader -> RpcResult.ok(leaderResponse(leader, lookup.revision())))
                .orElse(RpcResult.failed(EtcdError.NOBODY_ELECTED));
    }

    /** Gives up leadership; succeeds even if it was already lost. */
    public CompletableFuture<RpcResult<ResignResponse>> resign(ResignRequest request, AuthInfo auth) {
        if (!request.hasLeader()) {
            return failed(EtcdError.NO_LEADER_FIELD);
        }
        if (request.getLeader().getKey().isEmpty()) {
            return failed(EtcdError.NO_LOCK_KEY);
        }
        return queues.as(auth)
                .leave(lockKey(request.getLeader()))
                .thenApply(outcome -> RpcResult.of(
                        outcome,
                        resigned -> ResignResponse.newBuilder()
                                .setHeader(headers.of(resigned))
                                .build()))
                .thenApply(LockErrors::translate);
    }

    private LeaderResponse leaderResponse(KeyValue leader, long revision) {
        return LeaderResponse.newBuilder()
                .setHeader(headers.at(revision))
                .setKv(ResponseMapper.keyValue(leader))
                .build();
    }

    private static LockKey lockKey(LeaderKey leader) {
        var prefix = bytes(leader.getName());
        return new LockKey(prefix, bytes(leader.getKey()), leader.getRev(), leader.getLease(), false);
    }

    private static Bytes bytes(ByteString string) {
        return Bytes.wrap(string.toByteArray());
    }

    private static <A> CompletableFuture<RpcResult<A>> failed(EtcdError error) {
        return CompletableFuture.completedFuture(RpcResult.failed(error));
    }

    private static RequiredPermission readPermission(LeaderRequest request) {
        return RequiredPermission.reading(List.of(LockQueues.keysOf(bytes(request.getName()))));
    }
}

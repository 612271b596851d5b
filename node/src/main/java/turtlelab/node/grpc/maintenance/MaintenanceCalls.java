package turtlelab.node.grpc.maintenance;

import java.util.concurrent.CompletableFuture;
import turtlelab.api.AlarmRequest;
import turtlelab.api.AlarmResponse;
import turtlelab.api.DefragmentRequest;
import turtlelab.api.DefragmentResponse;
import turtlelab.api.DowngradeInfo;
import turtlelab.api.DowngradeRequest;
import turtlelab.api.DowngradeResponse;
import turtlelab.api.HashKVRequest;
import turtlelab.api.HashKVResponse;
import turtlelab.api.HashRequest;
import turtlelab.api.HashResponse;
import turtlelab.api.MoveLeaderRequest;
import turtlelab.api.MoveLeaderResponse;
import turtlelab.api.StatusRequest;
import turtlelab.api.StatusResponse;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.replica.Replica;
import turtlelab.node.snapshot.etcd.EtcdHash;
import turtlelab.node.state.KvHash;

/** The unary calls of etcd's Maintenance service. */
public final class MaintenanceCalls {
    private final Replica replica;
    private final ServerInfo info;
    private final ResponseHeaders headers;
    private final AlarmCalls alarms;

    public MaintenanceCalls(Replica replica, ServerInfo info) {
        this.info = info;
        this.replica = replica;
        this.headers = new ResponseHeaders(replica);
        this.alarms = new AlarmCalls(replica);
    }

    public CompletableFuture<RpcResult<StatusResponse>> status(StatusRequest request) {
        var status = replica.status();
        var size = replica.state().size();
        var response = StatusResponse.newBuilder()
                .setHeader(headers.at(replica.state().kv().revision(), status.term()))
                .setVersion(info.version())
                .setStorageVersion(info.storageVersion())
                .setDbSizeQuota(info.quotaBytes())
                .setDowngradeInfo(DowngradeInfo.getDefaultInstance())
                .setDbSize(size.allocated())
                .setDbSizeInUse(size.inUse())
                .setLeader(status.leader().value())
                .setRaftIndex(status.commitIndex())
                .setRaftAppliedIndex(status.appliedIndex())
                .setRaftTerm(status.term())
                .setIsLearner(status.role() == RaftRole.LEARNER);
        if (!status.hasLeader()) {
            response.addErrors(EtcdError.NO_LEADER.text());
        }
        replica.state().alarms().forEach(alarm -> response.addErrors(AlarmCalls.text(alarm)));
        return completed(RpcResult.ok(response.build()));
    }

    public CompletableFuture<RpcResult<MoveLeaderResponse>> moveLeader(MoveLeaderRequest request) {
        var target = new MemberId(request.getTargetID());
        var status = replica.status();
        if (status.role() != RaftRole.LEADER) {
            return completed(RpcResult.failed(EtcdError.NOT_LEADER));
        }
        if (!status.membership().isVoter(target)) {
            return completed(RpcResult.failed(EtcdError.BAD_TRANSFEREE));
        }
        if (target.equals(replica.self())) {
            return completed(RpcResult.ok(MoveLeaderResponse.getDefaultInstance()));
        }
        return replica.transferLeadership(target)
                .thenApply(refusal -> refusal.<RpcResult<MoveLeaderResponse>>map(
                                reason -> RpcResult.failed(EtcdError.of(reason)))
                        .orElse(RpcResult.ok(MoveLeaderResponse.getDefaultInstance())));
    }

    public CompletableFuture<RpcResult<AlarmResponse>> alarm(AlarmRequest request) {
        return alarms.alarm(request);
    }

    public CompletableFuture<RpcResult<DefragmentResponse>> defragment(DefragmentRequest request) {
        return replica.maintenance().defragment().thenApply(_ -> RpcResult.ok(DefragmentResponse.getDefaultInstance()));
    }

    public CompletableFuture<RpcResult<HashResponse>> hash(HashRequest request) {
        return replica.maintenance()
                .hash()
                .thenApply(sum -> RpcResult.ok(HashResponse.newBuilder()
                        .setHeader(headers.now())
                        .setHash(sum)
                        .build()));
    }

    public CompletableFuture<RpcResult<HashKVResponse>> hashKv(HashKVRequest request) {
        var revision = request.getRevision();
        return replica.maintenance().etcdHash(revision, EtcdHash::update).thenApply(hash -> switch (hash) {
            case KvHash.Hashed hashed -> RpcResult.ok(message(hashed));
            case KvHash.Refused(var rejection) -> RpcResult.refused(rejection);
        });
    }

    public CompletableFuture<RpcResult<DowngradeResponse>> downgrade(DowngradeRequest request) {
        return completed(RpcResult.failed(EtcdError.NO_DOWNGRADE));
    }

    private HashKVResponse message(KvHash.Hashed hash) {
        return HashKVResponse.newBuilder()
                .setHeader(headers.now())
                .setHash(hash.sum())
                .setHashRevision(hash.revision())
                .setCompactRevision(hash.compacted())
                .build();
    }

    private static <A> CompletableFuture<RpcResult<A>> completed(RpcResult<A> rpcResult) {
        return CompletableFuture.completedFuture(rpcResult);
    }
}

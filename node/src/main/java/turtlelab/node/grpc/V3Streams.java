package turtlelab.node.grpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.List;
import turtlelab.api.ElectionGrpc;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LockGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.WatchRequest;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.lease.KeepAliveServer;
import turtlelab.node.grpc.lock.ElectionCalls;
import turtlelab.node.grpc.lock.LockCalls;
import turtlelab.node.grpc.maintenance.SnapshotStream;
import turtlelab.node.grpc.stream.CorruptionFilter;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.RequireLeaderFilter;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.grpc.stream.StreamingRpc;
import turtlelab.node.grpc.watch.WatchCalls;
import turtlelab.node.grpc.watch.WatchReply;
import turtlelab.node.lease.Lessor;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.watch.WatchHub;

/** A table of the v3 API's streaming calls, wrapped in their common filters. */
public final class V3Streams {
    private final AuthGuard guard;
    private final Replica replica;
    private final Lessor lessor;
    private final LockQueues queues;
    private final RequireLeaderFilter leader;
    private final CorruptionFilter corruptionFilter;

    /** Creates the table. The owner of the filters must tick them. */
    public V3Streams(
            AuthGuard guard,
            Lessor lessor,
            LockQueues queues,
            RequireLeaderFilter leader,
            CorruptionFilter corruptionFilter) {
        this.guard = guard;
        this.replica = guard.replica();
        this.lessor = lessor;
        this.queues = queues;
        this.leader = leader;
        this.corruptionFilter = corruptionFilter;
    }

    /** All streaming calls. */
    public List<StreamingRpc<?, ?>> of(
            WatchHub watchHub,
            RequestLimits limits,
            List<Rpc<?, ?>> unary,
            ResponseMemoryPool responses,
            ServerInfo info) {
        var snapshot = SnapshotStream.server(replica, info);
        var loader = new PieceLoader(HeapShares.RESPONSE_PIECES);
        var streams = responses.streams();
        var elections = new ElectionCalls(guard, queues);
        return List.of(
                // No corruption filter: keepalives expose no local data, and waiting for the hash
                // check could let leases expire.
                StreamingRpc.of(
                        LeaseGrpc.getLeaseKeepAliveMethod(),
                        "/lease/keepalive",
                        guarded(new KeepAliveServer(guard, lessor))),
                rpc(LockGrpc.getLockMethod(), "/lock/lock", new LockCalls(guard, queues).lock(streams)),
                rpc(ElectionGrpc.getCampaignMethod(), "/election/campaign", elections.campaign(streams)),
                rpc(
                        ElectionGrpc.getObserveMethod(),
                        "/election/observe",
                        guard.failOnAuthEnable(elections.observe(streams, loader))),
                watch(new WatchCalls(guard, watchHub, loader, limits.maxRequestBytes())),
                StreamingRpc.of(
                        KVGrpc.getRangeStreamMethod(),
                        "/kv/rangestream",
                        leader.wrap(RangeStream.server(unary, responses))),
                // Learners serve it too, and it needs no leader.
                StreamingRpc.of(
                        MaintenanceGrpc.getSnapshotMethod(),
                        "/maintenance/snapshot",
                        corruptionFilter.wrap(
                                guard.failOnAuthEnable(guard.wrap(RequiredPermission.Level.ROOT, snapshot)))));
    }

    private StreamingRpc<WatchRequest, WatchReply> watch(WatchCalls calls) {
        return new StreamingRpc<>(
                WatchCalls.method(),
                "/watch",
                guarded(corruptionFilter.wrap(guard.failOnAuthEnable(calls::open))),
                WatchReply::toMessage,
                WatchReply::size,
                new CallCounter());
    }

    /** A filtered call whose responses are etcd's protobuf messages. */
    <Q extends Message, A extends Message> StreamingRpc<Q, A> rpc(
            MethodDescriptor<Q, A> method, String path, StreamServer<Q, A> server) {
        return StreamingRpc.of(method, path, guarded(corruptionFilter.wrap(server)));
    }

    /** A learner serves no streams. Each server checks permissions per request. */
    private <Q, A> StreamServer<Q, A> guarded(StreamServer<Q, A> server) {
        var filtered = leader.wrap(guard.wrap(RequiredPermission.Level.ANYBODY, server));
        return (sink, headers) -> {
            if (replica.status().role() == RaftRole.LEARNER) {
                sink.fail(EtcdError.LEARNER_CANNOT);
                return StreamListener.noop();
            }
            return filtered.open(sink, headers);
        };
    }
}

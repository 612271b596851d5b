package turtlelab.node.grpc;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.grpc.MethodDescriptor;
import java.util.List;
import turtlelab.node.consensus.Role;
import turtlelab.node.grpc.auth.Guard;
import turtlelab.node.grpc.lease.KeepAlives;
import turtlelab.node.grpc.lock.ElectionCalls;
import turtlelab.node.grpc.lock.LockCalls;
import turtlelab.node.grpc.maintenance.SnapshotStream;
import turtlelab.node.grpc.stream.Conversation;
import turtlelab.node.grpc.stream.LeaderRequired;
import turtlelab.node.grpc.stream.SoundData;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.grpc.stream.StreamingRpc;
import turtlelab.node.grpc.watch.WatchCalls;
import turtlelab.node.grpc.watch.WatchReply;
import turtlelab.node.lease.Lessor;
import turtlelab.node.lease.queue.Queues;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.auth.Demand;
import turtlelab.node.watch.Watches;

/**
 * A table of the v3 API's streaming calls, wrapped in their common filters.
 */
public final class V3Streams {
    private final Guard guard;
    private final Replica replica;
    private final Lessor lessor;
    private final Queues queues;
    private final LeaderRequired leader;
    private final SoundData sound;

    /**
 * Creates the table. The owner of the filters must tick them.
 */
    public V3Streams(
            Guard guard, Lessor lessor, Queues queues, LeaderRequired leader, SoundData sound) {
        this.guard = guard;
        this.replica = guard.replica();
        this.lessor = lessor;
        this.queues = queues;
        this.leader = leader;
        this.sound = sound;
    }

    /** All streaming calls. */
    public List<StreamingRpc<?, ?>> of(Watches watches, RequestLimits limits) {
        var snapshot = SnapshotStream.server(replica);
        var elections = new ElectionCalls(guard, queues);
        return List.of(
                // No corruption filter: keepalives expose no local data, and waiting for the hash check could let leases expire.
                StreamingRpc.of(
                        LeaseGrpc.getLeaseKeepAliveMethod(),
                        "/lease/keepalive",
                        guarded(new KeepAlives(guard, lessor))),
                rpc(LockGrpc.getLockMethod(), "/lock/lock", new LockCalls(guard, queues).lock()),
                rpc(ElectionGrpc.getCampaignMethod(), "/election/campaign", elections.campaign()),
                rpc(
                        ElectionGrpc.getObserveMethod(),
                        "/election/observe",
                        guard.whileOpen(elections.observe())),
                watch(new WatchCalls(guard, watches, limits.maxRequestBytes())),
                // Learners serve it too, and it needs no leader.
                StreamingRpc.of(
                        MaintenanceGrpc.getSnapshotMethod(),
                        "/maintenance/snapshot",
                        sound.before(guard.whileOpen(guard.before(Demand.Rank.ROOT, snapshot)))));
    }

    private StreamingRpc<WatchRequest, WatchReply> watch(WatchCalls calls) {
        return new StreamingRpc<>(
                WatchCalls.method(),
                "/watch",
                guarded(sound.before(guard.whileOpen(calls::open))),
                WatchReply::readable,
                new CallCounter());
    }

    /**
 * A filtered call whose responses are etcd's protobuf messages.
 */
    <Q extends Message, A extends Message> StreamingRpc<Q, A> rpc(
            MethodDescriptor<Q, A> method, String path, StreamServer<Q, A> server) {
        return StreamingRpc.of(method, path, guarded(sound.before(server)));
    }

    /**
 * A learner serves no streams. Each server checks permissions per request.
 */
    private <Q, A> StreamServer<Q, A> guarded(StreamServer<Q, A> server) {
        var led = leader.before(guard.before(Demand.Rank.ANYBODY, server));
        return (caller, headers) -> {
            if (replica.status().role() == Role.LEARNER) {
                caller.fail(EtcdError.LEARNER_CANNOT);
                return Conversation.over();
            }
            return led.open(caller, headers);
        };
    }
}

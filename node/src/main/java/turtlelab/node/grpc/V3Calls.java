package turtlelab.node.grpc;

import static turtlelab.node.state.auth.Demand.Rank.ANY_USER;
import static turtlelab.node.state.auth.Demand.Rank.ROOT;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.node.consensus.Role;
import turtlelab.node.grpc.auth.AccountCalls;
import turtlelab.node.grpc.auth.AccountReads;
import turtlelab.node.grpc.auth.AuthStatus;
import turtlelab.node.grpc.auth.Guard;
import turtlelab.node.grpc.auth.UsersCall;
import turtlelab.node.grpc.lease.LeaseCalls;
import turtlelab.node.grpc.lease.LeaseListing;
import turtlelab.node.grpc.lock.ElectionCalls;
import turtlelab.node.grpc.lock.LockCalls;
import turtlelab.node.grpc.maintenance.MaintenanceCalls;
import turtlelab.node.grpc.stream.SoundData;
import turtlelab.node.lease.Lessor;
import turtlelab.node.lease.queue.Queues;
import turtlelab.node.member.Members;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.auth.Demand;

/**
 * A table of the v3 API's unary calls, with their gateway paths and handlers.
 */
public final class V3Calls {
    private final Guard guard;
    private final Replica replica;
    private final SoundData sound;

    private V3Calls(Guard guard) {
        this.guard = guard;
        this.replica = guard.replica();
        this.sound = new SoundData(replica.upkeep().soundness());
    }

    /**
 * All calls but those of the Auth service.
 * @param readers runs potentially large reads; may reject them when overloaded
 */
    public static List<Rpc<?, ?>> of(
            Guard guard,
            Members members,
            Lessor lessor,
            Queues queues,
            RequestLimits limits,
            Executor readers,
            Demand toListMembers) {
        var table = new V3Calls(guard);
        return Stream.of(
                        table.kv(new KvCalls(guard, limits, readers)),
                        table.cluster(new ClusterCalls(guard, members), toListMembers),
                        table.lease(new LeaseCalls(guard, lessor, readers)),
                        table.lock(new LockCalls(guard, queues)),
                        table.election(new ElectionCalls(guard, queues)),
                        table.maintenance(new MaintenanceCalls(guard.replica())))
                .<Rpc<?, ?>>flatMap(Function.identity())
                .toList();
    }

    /** The calls of the Auth service. */
    public static List<Rpc<?, ?>> ofAccounts(Guard guard, AccountCalls calls) {
        var table = new V3Calls(guard);
        var reads = new AccountReads(guard);
        return Stream.concat(table.users(calls, reads), table.roles(calls, reads)).toList();
    }

    private Stream<Rpc<?, ?>> users(AccountCalls calls, AccountReads reads) {
        return Stream.of(
                rpc(AuthGrpc.getAuthenticateMethod(), "/auth/authenticate", calls.login()),
                rpc(AuthGrpc.getAuthEnableMethod(), "/auth/enable", calls::enable),
                rpc(AuthGrpc.getAuthDisableMethod(), "/auth/disable", calls::disable),
                rpc(AuthStatus.method(), "/auth/status", reads::status),
                rpc(AuthGrpc.getUserAddMethod(), "/auth/user/add", calls::addUser),
                rpc(AuthGrpc.getUserGetMethod(), "/auth/user/get", reads::user),
                rpc(AuthGrpc.getUserListMethod(), "/auth/user/list", reads::users),
                rpc(AuthGrpc.getUserDeleteMethod(), "/auth/user/delete", calls::deleteUser),
                rpc(
                        AuthGrpc.getUserChangePasswordMethod(),
                        "/auth/user/changepw",
                        calls::setPassword),
                rpc(AuthGrpc.getUserGrantRoleMethod(), "/auth/user/grant", calls::grantRole),
                rpc(AuthGrpc.getUserRevokeRoleMethod(), "/auth/user/revoke", calls::revokeRole));
    }

    private Stream<Rpc<?, ?>> roles(AccountCalls calls, AccountReads reads) {
        return Stream.of(
                rpc(AuthGrpc.getRoleAddMethod(), "/auth/role/add", calls::addRole),
                rpc(AuthGrpc.getRoleGetMethod(), "/auth/role/get", reads::role),
                rpc(AuthGrpc.getRoleListMethod(), "/auth/role/list", reads::roles),
                rpc(AuthGrpc.getRoleDeleteMethod(), "/auth/role/delete", calls::deleteRole),
                rpc(AuthGrpc.getRoleGrantPermissionMethod(), "/auth/role/grant", calls::permit),
                rpc(AuthGrpc.getRoleRevokePermissionMethod(), "/auth/role/revoke", calls::forbid));
    }

    private Stream<Rpc<?, ?>> kv(KvCalls kv) {
        return Stream.of(
                rpc(KVGrpc.getRangeMethod(), "/kv/range", kv::range),
                rpc(KVGrpc.getPutMethod(), "/kv/put", kv::put),
                rpc(KVGrpc.getDeleteRangeMethod(), "/kv/deleterange", kv::deleteRange),
                rpc(KVGrpc.getTxnMethod(), "/kv/txn", kv::txn),
                rpc(KVGrpc.getCompactMethod(), "/kv/compaction", kv::compact));
    }

    private Stream<Rpc<?, ?>> cluster(ClusterCalls cluster, Demand toList) {
        return Stream.of(
                rpc(
                        ClusterGrpc.getMemberListMethod(),
                        "/cluster/member/list",
                        only(toList, cluster::list)),
                rpc(
                        ClusterGrpc.getMemberAddMethod(),
                        "/cluster/member/add",
                        guard.governing(cluster::add)),
                rpc(
                        ClusterGrpc.getMemberRemoveMethod(),
                        "/cluster/member/remove",
                        guard.governing(cluster::remove)),
                rpc(
                        ClusterGrpc.getMemberUpdateMethod(),
                        "/cluster/member/update",
                        guard.governing(cluster::update)),
                rpc(
                        ClusterGrpc.getMemberPromoteMethod(),
                        "/cluster/member/promote",
                        guard.governing(cluster::promote)));
    }

    private Stream<Rpc<?, ?>> lease(LeaseCalls lease) {
        return Stream.of(
                rpc(LeaseGrpc.getLeaseGrantMethod(), "/lease/grant", lease::grant),
                rpc(LeaseGrpc.getLeaseRevokeMethod(), "/lease/revoke", lease::revoke),
                rpc(
                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                        "/lease/timetolive",
                        guard.only(ANY_USER, lease::timeToLive)),
                rpc(LeaseListing.method(), "/lease/leases", lease::leases));
    }

    private Stream<Rpc<?, ?>> lock(LockCalls lock) {
        return Stream.of(rpc(LockGrpc.getUnlockMethod(), "/lock/unlock", lock::unlock));
    }

    private Stream<Rpc<?, ?>> election(ElectionCalls election) {
        return Stream.of(
                rpc(ElectionGrpc.getProclaimMethod(), "/election/proclaim", election::proclaim),
                rpc(ElectionGrpc.getLeaderMethod(), "/election/leader", election::leader),
                rpc(ElectionGrpc.getResignMethod(), "/election/resign", election::resign));
    }

    private Stream<Rpc<?, ?>> maintenance(MaintenanceCalls maintenance) {
        return Stream.of(
                rpc(
                        MaintenanceGrpc.getStatusMethod(),
                        "/maintenance/status",
                        only(ANY_USER, maintenance::status)),
                rpc(MaintenanceGrpc.getAlarmMethod(), "/maintenance/alarm", alarm(maintenance)),
                rpc(
                        MaintenanceGrpc.getDefragmentMethod(),
                        "/maintenance/defragment",
                        only(ROOT, maintenance::defragment)),
                rpc(
                        MaintenanceGrpc.getHashMethod(),
                        "/maintenance/hash",
                        only(ROOT, maintenance::hash)),
                rpc(
                        MaintenanceGrpc.getHashKVMethod(),
                        "/maintenance/hashkv",
                        only(ROOT, maintenance::hashKv)),
                rpc(
                        MaintenanceGrpc.getMoveLeaderMethod(),
                        "/maintenance/transfer-leadership",
                        only(ROOT, maintenance::moveLeader)));
    }

    private <Q extends Message, A extends Message> Rpc<Q, A> rpc(
            MethodDescriptor<Q, A> method, String path, UsersCall<Q, A> call) {
        var answering = unlessLearner(tellsOfData(path) ? sound.beforeUnary(call) : call);
        return new Rpc<>(
                method,
                path,
                (request, headers) -> guard.call(answering, request, headers),
                new CallCounter());
    }

    private <Q, A> UsersCall<Q, A> only(
            Demand demand, Function<Q, CompletableFuture<Reply<A>>> call) {
        return guard.only(demand, (request, _) -> call.apply(request));
    }

    private UsersCall<AlarmRequest, AlarmResponse> alarm(MaintenanceCalls maintenance) {
        var listing = only(ANY_USER, maintenance::alarm);
        var changing = guard.governing(maintenance::alarm);
        return (request, asker) ->
                (request.getAction() == AlarmRequest.AlarmAction.GET ? listing : changing)
                        .answer(request, asker);
    }

    /**
 * The other calls must work on a corrupt member, to diagnose and replace it.
 */
    private static boolean tellsOfData(String path) {
        return !path.startsWith("/cluster/")
                && !path.equals("/auth/authenticate")
                && !path.startsWith("/maintenance/");
    }

    /**
 * A learner serves only serializable ranges and Status.
 */
    private <Q extends Message, A extends Message> UsersCall<Q, A> unlessLearner(
            UsersCall<Q, A> call) {
        return (request, asker) -> {
            if (replica.status().role() == Role.LEARNER && !suitsLearner(request)) {
                return CompletableFuture.completedFuture(Reply.failed(EtcdError.LEARNER_CANNOT));
            }
            return call.answer(request, asker);
        };
    }

    private static boolean suitsLearner(Message request) {
        return request instanceof StatusRequest
                || (request instanceof RangeRequest range && range.getSerializable());
    }
}

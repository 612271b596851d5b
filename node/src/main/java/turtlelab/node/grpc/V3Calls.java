package turtlelab.node.grpc;

import static turtlelab.node.state.auth.RequiredPermission.Level.ANY_USER;
import static turtlelab.node.state.auth.RequiredPermission.Level.ROOT;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.api.AlarmRequest;
import turtlelab.api.AlarmResponse;
import turtlelab.api.AuthGrpc;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.ElectionGrpc;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LockGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.RangeRequest;
import turtlelab.api.StatusRequest;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.grpc.auth.AccountCalls;
import turtlelab.node.grpc.auth.AccountReads;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.auth.AuthenticatedCall;
import turtlelab.node.grpc.lease.LeaseCalls;
import turtlelab.node.grpc.lock.ElectionCalls;
import turtlelab.node.grpc.lock.LockCalls;
import turtlelab.node.grpc.maintenance.MaintenanceCalls;
import turtlelab.node.grpc.stream.CorruptionFilter;
import turtlelab.node.lease.Lessor;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.member.MemberService;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;

/** A table of the v3 API's unary calls, with their gateway paths and handlers. */
public final class V3Calls {
    private final AuthGuard guard;
    private final Replica replica;
    private final RequestLimits limits;
    private final Executor readers;
    private final ResponseBuilder responses;
    private final CorruptionFilter corruptionFilter;

    /** A call that reserves memory while it reads its response. */
    private interface KvCall<Q, A> {
        CompletableFuture<RpcResult<A>> handle(Q request, AuthInfo auth, MemoryReservation memory);
    }

    /**
     * Creates the table.
     *
     * @param readers runs potentially large reads; may reject them when overloaded
     */
    public V3Calls(AuthGuard guard, RequestLimits limits, Executor readers) {
        this.limits = limits;
        this.readers = readers;
        this.responses = new ResponseBuilder(readers);
        this.guard = guard;
        this.replica = guard.replica();
        this.corruptionFilter = new CorruptionFilter(replica.maintenance().corruptionGate());
    }

    /** All calls but those of the Auth service. */
    public List<Rpc<?, ?>> of(
            MemberService members,
            Lessor lessor,
            LockQueues queues,
            RequiredPermission toListMembers,
            ServerInfo info) {
        return Stream.of(
                        kv(new KvCalls(guard, limits, readers)),
                        cluster(new ClusterCalls(guard, members), toListMembers),
                        lease(new LeaseCalls(guard, lessor, readers)),
                        lock(new LockCalls(guard, queues)),
                        election(new ElectionCalls(guard, queues)),
                        maintenance(new MaintenanceCalls(guard.replica(), info)))
                .<Rpc<?, ?>>flatMap(Function.identity())
                .toList();
    }

    /** The calls of the Auth service. */
    public List<Rpc<?, ?>> ofAccounts(AccountCalls calls) {
        var reads = new AccountReads(guard);
        return Stream.concat(users(calls, reads), roles(calls, reads)).toList();
    }

    private Stream<Rpc<?, ?>> users(AccountCalls calls, AccountReads reads) {
        return Stream.of(
                rpc(AuthGrpc.getAuthenticateMethod(), "/auth/authenticate", calls.login()),
                rpc(AuthGrpc.getAuthEnableMethod(), "/auth/enable", calls::enable),
                rpc(AuthGrpc.getAuthDisableMethod(), "/auth/disable", calls::disable),
                readRpc(AuthGrpc.getAuthStatusMethod(), "/auth/status", reads::status),
                rpc(AuthGrpc.getUserAddMethod(), "/auth/user/add", calls::addUser),
                readRpc(AuthGrpc.getUserGetMethod(), "/auth/user/get", reads::user),
                readRpc(AuthGrpc.getUserListMethod(), "/auth/user/list", reads::users),
                rpc(AuthGrpc.getUserDeleteMethod(), "/auth/user/delete", calls::deleteUser),
                rpc(AuthGrpc.getUserChangePasswordMethod(), "/auth/user/changepw", calls::setPassword),
                rpc(AuthGrpc.getUserGrantRoleMethod(), "/auth/user/grant", calls::grantRole),
                rpc(AuthGrpc.getUserRevokeRoleMethod(), "/auth/user/revoke", calls::revokeRole));
    }

    private Stream<Rpc<?, ?>> roles(AccountCalls calls, AccountReads reads) {
        return Stream.of(
                rpc(AuthGrpc.getRoleAddMethod(), "/auth/role/add", calls::addRole),
                readRpc(AuthGrpc.getRoleGetMethod(), "/auth/role/get", reads::role),
                readRpc(AuthGrpc.getRoleListMethod(), "/auth/role/list", reads::roles),
                rpc(AuthGrpc.getRoleDeleteMethod(), "/auth/role/delete", calls::deleteRole),
                rpc(AuthGrpc.getRoleGrantPermissionMethod(), "/auth/role/grant", calls::grantPermission),
                rpc(AuthGrpc.getRoleRevokePermissionMethod(), "/auth/role/revoke", calls::revokePermission));
    }

    private Stream<Rpc<?, ?>> kv(KvCalls kv) {
        return Stream.of(
                kvRpc(KVGrpc.getRangeMethod(), "/kv/range", kv::range),
                kvRpc(KVGrpc.getPutMethod(), "/kv/put", kv::put),
                kvRpc(KVGrpc.getDeleteRangeMethod(), "/kv/deleterange", kv::deleteRange),
                kvRpc(KVGrpc.getTxnMethod(), "/kv/txn", kv::txn),
                rpc(KVGrpc.getCompactMethod(), "/kv/compaction", kv::compact));
    }

    private Stream<Rpc<?, ?>> cluster(ClusterCalls cluster, RequiredPermission toList) {
        return Stream.of(
                readRpc(ClusterGrpc.getMemberListMethod(), "/cluster/member/list", require(toList, cluster::list)),
                rpc(ClusterGrpc.getMemberAddMethod(), "/cluster/member/add", guard.requireRoot(cluster::add)),
                rpc(ClusterGrpc.getMemberRemoveMethod(), "/cluster/member/remove", guard.requireRoot(cluster::remove)),
                rpc(ClusterGrpc.getMemberUpdateMethod(), "/cluster/member/update", guard.requireRoot(cluster::update)),
                rpc(
                        ClusterGrpc.getMemberPromoteMethod(),
                        "/cluster/member/promote",
                        guard.requireRoot(cluster::promote)));
    }

    private Stream<Rpc<?, ?>> lease(LeaseCalls lease) {
        return Stream.of(
                rpc(LeaseGrpc.getLeaseGrantMethod(), "/lease/grant", lease::grant),
                rpc(LeaseGrpc.getLeaseRevokeMethod(), "/lease/revoke", lease::revoke),
                readRpc(
                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                        "/lease/timetolive",
                        guard.require(ANY_USER, lease::timeToLive)),
                readRpc(LeaseGrpc.getLeaseLeasesMethod(), "/lease/leases", lease::leases));
    }

    private Stream<Rpc<?, ?>> lock(LockCalls lock) {
        return Stream.of(rpc(LockGrpc.getUnlockMethod(), "/lock/unlock", lock::unlock));
    }

    private Stream<Rpc<?, ?>> election(ElectionCalls election) {
        return Stream.of(
                rpc(ElectionGrpc.getProclaimMethod(), "/election/proclaim", election::proclaim),
                readRpc(ElectionGrpc.getLeaderMethod(), "/election/leader", election::leader),
                rpc(ElectionGrpc.getResignMethod(), "/election/resign", election::resign));
    }

    private Stream<Rpc<?, ?>> maintenance(MaintenanceCalls maintenance) {
        return Stream.of(
                readRpc(
                        MaintenanceGrpc.getStatusMethod(),
                        "/maintenance/status",
                        require(ANY_USER, maintenance::status)),
                rpc(MaintenanceGrpc.getAlarmMethod(), "/maintenance/alarm", alarm(maintenance)),
                rpc(
                        MaintenanceGrpc.getDefragmentMethod(),
                        "/maintenance/defragment",
                        require(ROOT, maintenance::defragment)),
                rpc(MaintenanceGrpc.getHashMethod(), "/maintenance/hash", require(ROOT, maintenance::hash)),
                rpc(MaintenanceGrpc.getHashKVMethod(), "/maintenance/hashkv", require(ROOT, maintenance::hashKv)),
                rpc(
                        MaintenanceGrpc.getMoveLeaderMethod(),
                        "/maintenance/transfer-leadership",
                        require(ROOT, maintenance::moveLeader)),
                rpc(
                        MaintenanceGrpc.getDowngradeMethod(),
                        "/maintenance/downgrade",
                        require(ROOT, maintenance::downgrade)));
    }

    /** A call that may change something, and so keeps its response while that waits for memory. */
    private <Q extends Message, A extends Message> Rpc<Q, A> rpc(
            MethodDescriptor<Q, A> method, String path, AuthenticatedCall<Q, A> call) {
        var filtered = filter(path, call);
        Rpc.Handler<Q, A> handler = (request, headers, memory) -> guard.call(filtered, request, headers)
                .thenCompose(it -> responses.finishWrite(memory, it, () -> CompletableFuture.completedFuture(it)));
        return new Rpc<>(method, path, handler, new CallCounter());
    }

    /** A call that changes nothing, and so is repeated if its response has to wait for memory. */
    private <Q extends Message, A extends Message> Rpc<Q, A> readRpc(
            MethodDescriptor<Q, A> method, String path, AuthenticatedCall<Q, A> call) {
        var filtered = filter(path, call);
        Rpc.Handler<Q, A> handler = (request, headers, memory) -> {
            ResponseBuilder.Attempt<A> attempt = () -> guard.call(filtered, request, headers);
            return attempt.run().thenCompose(first -> responses.finishRead(memory, first, attempt));
        };
        return new Rpc<>(method, path, handler, new CallCounter());
    }

    private <Q extends Message, A extends Message> Rpc<Q, A> kvRpc(
            MethodDescriptor<Q, A> method, String path, KvCall<Q, A> call) {
        Rpc.Handler<Q, A> handler = (request, headers, memory) ->
                guard.call(filter(path, (Q it, AuthInfo auth) -> call.handle(it, auth, memory)), request, headers);
        return new Rpc<>(method, path, handler, new CallCounter());
    }

    private <Q extends Message, A extends Message> AuthenticatedCall<Q, A> filter(
            String path, AuthenticatedCall<Q, A> call) {
        return unlessLearner(exposesData(path) ? corruptionFilter.wrapUnary(call) : call);
    }

    private <Q, A> AuthenticatedCall<Q, A> require(
            RequiredPermission required, Function<Q, CompletableFuture<RpcResult<A>>> call) {
        return guard.require(required, (request, _) -> call.apply(request));
    }

    private AuthenticatedCall<AlarmRequest, AlarmResponse> alarm(MaintenanceCalls maintenance) {
        var listing = require(ANY_USER, maintenance::alarm);
        var changing = guard.requireRoot(maintenance::alarm);
        return (request, auth) ->
                (request.getAction() == AlarmRequest.AlarmAction.GET ? listing : changing).handle(request, auth);
    }

    /** The other calls must work on a corrupt member, to diagnose and replace it. */
    private static boolean exposesData(String path) {
        return !path.startsWith("/cluster/") && !path.equals("/auth/authenticate") && !path.startsWith("/maintenance/");
    }

    /** A learner serves only serializable ranges and Status. */
    private <Q extends Message, A extends Message> AuthenticatedCall<Q, A> unlessLearner(AuthenticatedCall<Q, A> call) {
        return (request, auth) -> {
            if (replica.status().role() == RaftRole.LEARNER && !suitsLearner(request)) {
                return CompletableFuture.completedFuture(RpcResult.failed(EtcdError.LEARNER_CANNOT));
            }
            return call.handle(request, auth);
        };
    }

    private static boolean suitsLearner(Message request) {
        return request instanceof StatusRequest || (request instanceof RangeRequest range && range.getSerializable());
    }
}

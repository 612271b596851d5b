package turtlelab.node.grpc;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import turtlelab.api.MemberAddRequest;
import turtlelab.api.MemberAddResponse;
import turtlelab.api.MemberListRequest;
import turtlelab.api.MemberListResponse;
import turtlelab.api.MemberPromoteRequest;
import turtlelab.api.MemberPromoteResponse;
import turtlelab.api.MemberRemoveRequest;
import turtlelab.api.MemberRemoveResponse;
import turtlelab.api.MemberUpdateRequest;
import turtlelab.api.MemberUpdateResponse;
import turtlelab.node.base.MemberId;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.member.MemberService;
import turtlelab.node.replica.Outcome;

/** The calls of etcd's Cluster service. */
final class ClusterCalls {

    private final AuthGuard guard;
    private final MemberService members;
    private final ResponseHeaders headers;

    ClusterCalls(AuthGuard guard, MemberService members) {
        this.guard = guard;
        this.members = members;
        this.headers = new ResponseHeaders(guard.replica());
    }

    CompletableFuture<RpcResult<MemberListResponse>> list(MemberListRequest request) {
        return request.getLinearizable()
                ? guard.afterReadIndex(() -> CompletableFuture.completedFuture(localList()))
                : CompletableFuture.completedFuture(localList());
    }

    /** A joining member's list is empty or outdated until it has applied its own addition. */
    private RpcResult<MemberListResponse> localList() {
        var table = members.list();
        var self = table.find(guard.replica().self());
        if (self.isEmpty() || self.get().learner()) {
            return RpcResult.failed(self.isEmpty() ? EtcdError.NO_LEADER : EtcdError.LEARNER_CANNOT);
        }
        return RpcResult.ok(MemberListResponse.newBuilder()
                .setHeader(headers.withoutRevision())
                .addAllMembers(ResponseMapper.members(table.list()))
                .build());
    }

    CompletableFuture<RpcResult<MemberAddResponse>> add(MemberAddRequest request) {
        return reply(
                members.add(request.getPeerURLsList(), request.getIsLearner()),
                changed -> MemberAddResponse.newBuilder()
                        .setHeader(headers.withoutRevision())
                        .setMember(ResponseMapper.member(changed.member()))
                        .addAllMembers(ResponseMapper.members(changed.members().list()))
                        .build());
    }

    CompletableFuture<RpcResult<MemberRemoveResponse>> remove(MemberRemoveRequest request) {
        return reply(
                members.remove(new MemberId(request.getID())),
                changed -> MemberRemoveResponse.newBuilder()
                        .setHeader(headers.withoutRevision())
                        .addAllMembers(ResponseMapper.members(changed.members().list()))
                        .build());
    }

    CompletableFuture<RpcResult<MemberUpdateResponse>> update(MemberUpdateRequest request) {
        return reply(
                members.update(new MemberId(request.getID()), request.getPeerURLsList()),
                changed -> MemberUpdateResponse.newBuilder()
                        .setHeader(headers.withoutRevision())
                        .addAllMembers(ResponseMapper.members(changed.members().list()))
                        .build());
    }

    CompletableFuture<RpcResult<MemberPromoteResponse>> promote(MemberPromoteRequest request) {
        return reply(
                members.promote(new MemberId(request.getID())),
                changed -> MemberPromoteResponse.newBuilder()
                        .setHeader(headers.withoutRevision())
                        .addAllMembers(ResponseMapper.members(changed.members().list()))
                        .build());
    }

    private static <A> CompletableFuture<RpcResult<A>> reply(
            CompletableFuture<MemberService.Response> pending, Function<MemberService.Response.Changed, A> message) {
        return pending.thenApply(result -> switch (result) {
            case MemberService.Response.Changed changed -> RpcResult.ok(message.apply(changed));
            case MemberService.Response.Refused(var rejection, var _) -> RpcResult.refused(rejection);
            case MemberService.Response.AlreadyRemoved _ -> RpcResult.failed(EtcdError.MEMBER_NOT_FOUND);
            case MemberService.Response.Failed(var outcome) -> RpcResult.failed(error(outcome));
        });
    }

    private static EtcdError error(Outcome.Change outcome) {
        return switch (outcome) {
            case Outcome.Change.Rejected(var refusal) -> EtcdError.of(refusal);
            case Outcome.Change.NotApplied(var reason) -> EtcdError.of(reason);
            case Outcome.Change.Unknown(var reason) -> EtcdError.of(reason);
            case Outcome.Change.Changed _ ->
                throw new IllegalStateException("a change that was made cannot have failed");
        };
    }
}

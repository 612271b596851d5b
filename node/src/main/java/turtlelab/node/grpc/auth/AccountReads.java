package turtlelab.node.grpc.auth;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGetResponse;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthRoleListResponse;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGetResponse;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthUserListResponse;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.ResponseHeader;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Headers;
import turtlelab.node.grpc.Reply;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Demand;

/**
 * The read-only calls of etcd's Auth service, all linearizable.
 */
public record AccountReads(Guard guard) {
    public CompletableFuture<Reply<AuthUserGetResponse>> user(
            AuthUserGetRequest request, Asker asker) {
        var answer = AuthUserGetResponse.newBuilder();
        return read(
                asker,
                new Demand.BeUser(request.getName()),
                all ->
                        all.user(request.getName())
                                .map(it -> answer.setHeader(header()).addAllRoles(it.roles()))
                                .map(it -> Reply.ok(it.build()))
                                .orElse(Reply.failed(EtcdError.USER_NOT_FOUND)));
    }

    public CompletableFuture<Reply<AuthRoleGetResponse>> role(
            AuthRoleGetRequest request, Asker asker) {
        return read(
                asker, new Demand.HaveRole(request.getRole()), all -> told(all, request.getRole()));
    }

    public CompletableFuture<Reply<AuthUserListResponse>> users(
            AuthUserListRequest request, Asker asker) {
        var answer = AuthUserListResponse.newBuilder();
        return read(
                asker,
                Demand.Rank.ROOT,
                all -> Reply.ok(answer.setHeader(header()).addAllUsers(all.userNames()).build()));
    }

    public CompletableFuture<Reply<AuthRoleListResponse>> roles(
            AuthRoleListRequest request, Asker asker) {
        var answer = AuthRoleListResponse.newBuilder();
        return read(
                asker,
                Demand.Rank.ROOT,
                all -> Reply.ok(answer.setHeader(header()).addAllRoles(all.roleNames()).build()));
    }

    public CompletableFuture<Reply<DynamicMessage>> status(DynamicMessage request, Asker asker) {
        return read(asker, Demand.Rank.ROOT, all -> Reply.ok(AuthStatus.response(header(), all)));
    }

    private Reply<AuthRoleGetResponse> told(Accounts all, String name) {
        var role = all.role(name);
        if (role.isEmpty()) {
            return Reply.failed(EtcdError.ROLE_NOT_FOUND);
        }
        var answer = AuthRoleGetResponse.newBuilder().setHeader(header());
        for (var each : role.get()) {
            var one = each.reads() ? Permission.Type.READ : Permission.Type.WRITE;
            answer.addPermBuilder()
                    .setPermType(each.reads() && each.writes() ? Permission.Type.READWRITE : one)
                    .setKey(ByteString.copyFrom(each.range().key().raw()))
                    .setRangeEnd(ByteString.copyFrom(each.range().end().raw()));
        }
        return Reply.ok(answer.build());
    }

    private <A> CompletableFuture<Reply<A>> read(
            Asker asker, Demand demand, Function<Accounts, Reply<A>> telling) {
        Supplier<Reply<A>> told = () -> telling.apply(guard.replica().state().accounts());
        return guard.upToDate(
                () -> CompletableFuture.completedFuture(guard.reading(asker, demand, told)));
    }

    private ResponseHeader header() {
        return new Headers(guard.replica()).now();
    }
}

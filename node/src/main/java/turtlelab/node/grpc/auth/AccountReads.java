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
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;

/** The read-only calls of etcd's Auth service, all linearizable. */
public record AccountReads(AuthGuard guard) {
    public CompletableFuture<RpcResult<AuthUserGetResponse>> user(
            AuthUserGetRequest request, AuthInfo auth) {
        var response = AuthUserGetResponse.newBuilder();
        return read(
                auth,
                new RequiredPermission.BeUser(request.getName()),
                all ->
                        all.user(request.getName())
                                .map(it -> response.setHeader(header()).addAllRoles(it.roles()))
                                .map(it -> RpcResult.ok(it.build()))
                                .orElse(RpcResult.failed(EtcdError.USER_NOT_FOUND)));
    }

    public CompletableFuture<RpcResult<AuthRoleGetResponse>> role(
            AuthRoleGetRequest request, AuthInfo auth) {
        return read(
                auth,
                new RequiredPermission.HaveRole(request.getRole()),
                all -> describe(all, request.getRole()));
    }

    public CompletableFuture<RpcResult<AuthUserListResponse>> users(
            AuthUserListRequest request, AuthInfo auth) {
        var response = AuthUserListResponse.newBuilder();
        return read(
                auth,
                RequiredPermission.Level.ROOT,
                all ->
                        RpcResult.ok(
                                response.setHeader(header()).addAllUsers(all.userNames()).build()));
    }

    public CompletableFuture<RpcResult<AuthRoleListResponse>> roles(
            AuthRoleListRequest request, AuthInfo auth) {
        var response = AuthRoleListResponse.newBuilder();
        return read(
                auth,
                RequiredPermission.Level.ROOT,
                all ->
                        RpcResult.ok(
                                response.setHeader(header()).addAllRoles(all.roleNames()).build()));
    }

    public CompletableFuture<RpcResult<DynamicMessage>> status(
            DynamicMessage request, AuthInfo auth) {
        return read(
                auth,
                RequiredPermission.Level.ROOT,
                all -> RpcResult.ok(AuthStatus.response(header(), all)));
    }

    private RpcResult<AuthRoleGetResponse> describe(Accounts all, String name) {
        var role = all.role(name);
        if (role.isEmpty()) {
            return RpcResult.failed(EtcdError.ROLE_NOT_FOUND);
        }
        var response = AuthRoleGetResponse.newBuilder().setHeader(header());
        for (var each : role.get()) {
            var one = each.reads() ? Permission.Type.READ : Permission.Type.WRITE;
            response.addPermBuilder()
                    .setPermType(each.reads() && each.writes() ? Permission.Type.READWRITE : one)
                    .setKey(ByteString.copyFrom(each.range().key().raw()))
                    .setRangeEnd(ByteString.copyFrom(each.range().end().raw()));
        }
        return RpcResult.ok(response.build());
    }

    private <A> CompletableFuture<RpcResult<A>> read(
            AuthInfo auth, RequiredPermission required, Function<Accounts, RpcResult<A>> query) {
        Supplier<RpcResult<A>> describe = () -> query.apply(guard.replica().state().accounts());
        return guard.afterReadIndex(
                () ->
                        CompletableFuture.completedFuture(
                                guard.authorizedRead(auth, required, describe)));
    }

    private ResponseHeader header() {
        return new ResponseHeaders(guard.replica()).now();
    }
}

package turtlelab.node.grpc.auth;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.api.AuthRoleGetRequest;
import turtlelab.api.AuthRoleGetResponse;
import turtlelab.api.AuthRoleListRequest;
import turtlelab.api.AuthRoleListResponse;
import turtlelab.api.AuthStatusRequest;
import turtlelab.api.AuthStatusResponse;
import turtlelab.api.AuthUserGetRequest;
import turtlelab.api.AuthUserGetResponse;
import turtlelab.api.AuthUserListRequest;
import turtlelab.api.AuthUserListResponse;
import turtlelab.api.Permission;
import turtlelab.api.ResponseHeader;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;

/** The read-only calls of etcd's Auth service, all linearizable. */
public record AccountReads(AuthGuard guard) {
    public CompletableFuture<RpcResult<AuthUserGetResponse>> user(AuthUserGetRequest request, AuthInfo auth) {
        var response = AuthUserGetResponse.newBuilder();
        return read(
                auth,
                new RequiredPermission.BeUser(request.getName()),
                all -> all.user(request.getName())
                        .map(it -> response.setHeader(header()).addAllRoles(it.roles()))
                        .map(it -> RpcResult.ok(it.build()))
                        .orElse(RpcResult.failed(EtcdError.USER_NOT_FOUND)));
    }

    public CompletableFuture<RpcResult<AuthRoleGetResponse>> role(AuthRoleGetRequest request, AuthInfo auth) {
        return read(auth, new RequiredPermission.HaveRole(request.getRole()), all -> describe(all, request.getRole()));
    }

    public CompletableFuture<RpcResult<AuthUserListResponse>> users(AuthUserListRequest request, AuthInfo auth) {
        var response = AuthUserListResponse.newBuilder();
        return read(
                auth,
                RequiredPermission.Level.ROOT,
                all -> RpcResult.ok(response.setHeader(header())
                        .addAllUsers(all.userNames())
                        .build()));
    }

    public CompletableFuture<RpcResult<AuthRoleListResponse>> roles(AuthRoleListRequest request, AuthInfo auth) {
        var response = AuthRoleListResponse.newBuilder();
        return read(
                auth,
                RequiredPermission.Level.ROOT,
                all -> RpcResult.ok(response.setHeader(header())
                        .addAllRoles(all.roleNames())
                        .build()));
    }

    public CompletableFuture<RpcResult<AuthStatusResponse>> status(AuthStatusRequest request, AuthInfo auth) {
        return read(auth, RequiredPermission.Level.ROOT, all -> RpcResult.ok(statusOf(header(), all)));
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
        Supplier<RpcResult<A>> describe =
                () -> query.apply(guard.replica().state().accounts());
        return guard.afterReadIndex(
                () -> CompletableFuture.completedFuture(guard.authorizedRead(auth, required, describe)));
    }

    private ResponseHeader header() {
        return new ResponseHeaders(guard.replica()).now();
    }

    private static AuthStatusResponse statusOf(ResponseHeader header, Accounts accounts) {
        return AuthStatusResponse.newBuilder()
                .setHeader(header)
                .setEnabled(accounts.enabled())
                .setAuthRevision(accounts.revision())
                .build();
    }
}

package turtlelab.node.grpc.auth;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthDisableResponse;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthEnableResponse;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleAddResponse;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleDeleteResponse;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionResponse;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionResponse;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserAddResponse;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordResponse;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserDeleteResponse;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleResponse;
import io.etcd.jetcd.api.AuthUserRevokeRoleRequest;
import io.etcd.jetcd.api.AuthUserRevokeRoleResponse;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.auth.PasswordHasher;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AccountChange;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.Permission;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.KeyRange;

/** The mutating calls of etcd's Auth service. Permissions are checked when the entry is applied. */
public final class AccountCalls {
    private static final Logger LOG = LoggerFactory.getLogger(AccountCalls.class);
    private static final int SHORT_PASSWORD = 8;

    /**
     * The options field, which the library's older message lacks, and its {@code no_password}
     * value.
     */
    private static final int OPTIONS_FIELD = 3;

    private static final ByteString NO_PASSWORD = ByteString.fromHex("0801");
    private final AuthGuard guard;
    private final PasswordHasher passwordHasher;
    private final Executor hashing;

    /**
     * Creates the calls.
     *
     * @param hashing runs the slow password hashing; may reject it when overloaded
     */
    public AccountCalls(AuthGuard guard, PasswordHasher passwordHasher, Executor hashing) {
        this.guard = guard;
        this.passwordHasher = passwordHasher;
        this.hashing = hashing;
    }

    /** The request fields that create a user without a password. */
    public static UnknownFieldSet withoutPassword() {
        return UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(OPTIONS_FIELD, NO_PASSWORD)
                .build();
    }

    public AuthenticatedCall<AuthenticateRequest, AuthenticateResponse> login() {
        return new LoginCall(guard, passwordHasher, hashing);
    }

    public CompletableFuture<RpcResult<AuthEnableResponse>> enable(
            AuthEnableRequest request, AuthInfo auth) {
        return change(new AccountChange.Enable(), auth, AuthEnableResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthDisableResponse>> disable(
            AuthDisableRequest request, AuthInfo auth) {
        return change(new AccountChange.Disable(), auth, AuthDisableResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthUserAddResponse>> addUser(
            AuthUserAddRequest request, AuthInfo auth) {
        AuthenticatedCall<String, AuthUserAddResponse> adding =
                (hash, by) ->
                        change(
                                new AccountChange.AddUser(request.getName(), hash),
                                by,
                                AuthUserAddResponse.getDefaultInstance());
        var options = request.getUnknownFields().getField(OPTIONS_FIELD).getLengthDelimitedList();
        return options.stream().anyMatch(it -> it.startsWith(NO_PASSWORD))
                ? adding.handle("", auth)
                : withHash(request, adding).handle(request.getPassword(), auth);
    }

    public CompletableFuture<RpcResult<AuthUserChangePasswordResponse>> setPassword(
            AuthUserChangePasswordRequest request, AuthInfo auth) {
        AuthenticatedCall<String, AuthUserChangePasswordResponse> setting =
                (hash, by) ->
                        change(
                                new AccountChange.SetPassword(request.getName(), hash),
                                by,
                                AuthUserChangePasswordResponse.getDefaultInstance());
        return withHash(request, setting).handle(request.getPassword(), auth);
    }

    public CompletableFuture<RpcResult<AuthUserDeleteResponse>> deleteUser(
            AuthUserDeleteRequest request, AuthInfo auth) {
        return change(
                new AccountChange.DeleteUser(request.getName()),
                auth,
                AuthUserDeleteResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthUserGrantRoleResponse>> grantRole(
            AuthUserGrantRoleRequest request, AuthInfo auth) {
        return change(
                new AccountChange.GrantRole(request.getUser(), request.getRole()),
                auth,
                AuthUserGrantRoleResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthUserRevokeRoleResponse>> revokeRole(
            AuthUserRevokeRoleRequest request, AuthInfo auth) {
        return change(
                new AccountChange.RevokeRole(request.getName(), request.getRole()),
                auth,
                AuthUserRevokeRoleResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthRoleAddResponse>> addRole(
            AuthRoleAddRequest request, AuthInfo auth) {
        return change(
                new AccountChange.AddRole(request.getName()),
                auth,
                AuthRoleAddResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthRoleDeleteResponse>> deleteRole(
            AuthRoleDeleteRequest request, AuthInfo auth) {
        return change(
                new AccountChange.DeleteRole(request.getRole()),
                auth,
                AuthRoleDeleteResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthRoleRevokePermissionResponse>> revokePermission(
            AuthRoleRevokePermissionRequest request, AuthInfo auth) {
        return change(
                new AccountChange.RevokePermission(
                        request.getRole(), range(request.getKey(), request.getRangeEnd())),
                auth,
                AuthRoleRevokePermissionResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthRoleGrantPermissionResponse>> grantPermission(
            AuthRoleGrantPermissionRequest request, AuthInfo auth) {
        var given = request.getPerm();
        var type = given.getPermType();
        if (!request.hasPerm() || type == io.etcd.jetcd.api.Permission.Type.UNRECOGNIZED) {
            return CompletableFuture.completedFuture(
                    RpcResult.failed(
                            guard.check(auth, RequiredPermission.Level.ROOT)
                                    .orElse(EtcdError.NO_PERMISSION_GIVEN)));
        }
        var permission =
                new Permission(
                        range(given.getKey(), given.getRangeEnd()),
                        type != io.etcd.jetcd.api.Permission.Type.WRITE,
                        type != io.etcd.jetcd.api.Permission.Type.READ);
        return change(
                new AccountChange.GrantPermission(request.getName(), permission),
                auth,
                AuthRoleGrantPermissionResponse.getDefaultInstance());
    }

    private static KeyRange range(ByteString key, ByteString end) {
        return new KeyRange(Bytes.wrap(key.toByteArray()), Bytes.wrap(end.toByteArray()));
    }

    /** Uses the request's {@code hashedPassword} when it has no plain password. */
    private <A> AuthenticatedCall<String, A> withHash(
            Message request, AuthenticatedCall<String, A> call) {
        var given = HashedPasswordField.read(request);
        return (password, auth) -> {
            if (given.isEmpty() || !password.isEmpty()) {
                return hashed(call).handle(password, auth);
            }
            var hash = HashedPasswordField.decode(given);
            return hash.isPresent()
                    ? call.handle(hash.get(), auth)
                    : CompletableFuture.completedFuture(
                            RpcResult.failed(
                                    guard.check(auth, RequiredPermission.Level.ROOT)
                                            .orElse(EtcdError.INVALID_AUTH_CHANGE)));
        };
    }

    /** Hashes the password before the call, but only after checking that the user is root. */
    private <A> AuthenticatedCall<String, A> hashed(AuthenticatedCall<String, A> call) {
        AuthenticatedCall<String, A> working =
                (password, auth) ->
                        CompletableFuture.supplyAsync(() -> hash(password), hashing)
                                .thenCompose(hash -> call.handle(hash, auth));
        return (password, auth) ->
                guard.afterReadIndex(
                        () ->
                                guard.require(RequiredPermission.Level.ROOT, working)
                                        .handle(password, auth));
    }

    private String hash(String password) {
        if (password.length() < SHORT_PASSWORD) {
            LOG.warn(
                    "a password of fewer than {} characters was set: it is easy to guess",
                    SHORT_PASSWORD);
        }
        return passwordHasher.hash(password);
    }

    private <A extends Message> CompletableFuture<RpcResult<A>> change(
            AccountChange change, AuthInfo auth, A empty) {
        return guard.replica()
                .execute(Command.sentBy(auth, new Command.ChangeAccounts(change)))
                .thenApply(outcome -> RpcResult.of(outcome, _ -> withHeader(empty)));
    }

    @SuppressWarnings("unchecked") // A message's builder builds the same type.
    private <A extends Message> A withHeader(A empty) {
        return (A)
                empty.toBuilder()
                        .setField(
                                empty.getDescriptorForType().findFieldByName("header"),
                                new ResponseHeaders(guard.replica()).now())
                        .build();
    }
}

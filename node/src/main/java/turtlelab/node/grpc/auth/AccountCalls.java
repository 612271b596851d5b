package turtlelab.node.grpc.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.api.AuthDisableRequest;
import turtlelab.api.AuthDisableResponse;
import turtlelab.api.AuthEnableRequest;
import turtlelab.api.AuthEnableResponse;
import turtlelab.api.AuthRoleAddRequest;
import turtlelab.api.AuthRoleAddResponse;
import turtlelab.api.AuthRoleDeleteRequest;
import turtlelab.api.AuthRoleDeleteResponse;
import turtlelab.api.AuthRoleGrantPermissionRequest;
import turtlelab.api.AuthRoleGrantPermissionResponse;
import turtlelab.api.AuthRoleRevokePermissionRequest;
import turtlelab.api.AuthRoleRevokePermissionResponse;
import turtlelab.api.AuthUserAddRequest;
import turtlelab.api.AuthUserAddResponse;
import turtlelab.api.AuthUserChangePasswordRequest;
import turtlelab.api.AuthUserChangePasswordResponse;
import turtlelab.api.AuthUserDeleteRequest;
import turtlelab.api.AuthUserDeleteResponse;
import turtlelab.api.AuthUserGrantRoleRequest;
import turtlelab.api.AuthUserGrantRoleResponse;
import turtlelab.api.AuthUserRevokeRoleRequest;
import turtlelab.api.AuthUserRevokeRoleResponse;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.AuthenticateResponse;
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

    private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$(0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{53}");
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

    public AuthenticatedCall<AuthenticateRequest, AuthenticateResponse> login() {
        return new LoginCall(guard, passwordHasher, hashing);
    }

    public CompletableFuture<RpcResult<AuthEnableResponse>> enable(AuthEnableRequest request, AuthInfo auth) {
        return change(new AccountChange.Enable(), auth, AuthEnableResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthDisableResponse>> disable(AuthDisableRequest request, AuthInfo auth) {
        return change(new AccountChange.Disable(), auth, AuthDisableResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthUserAddResponse>> addUser(AuthUserAddRequest request, AuthInfo auth) {
        AuthenticatedCall<String, AuthUserAddResponse> adding = (hash, by) -> change(
                new AccountChange.AddUser(request.getName(), hash), by, AuthUserAddResponse.getDefaultInstance());
        return request.getOptions().getNoPassword()
                ? adding.handle("", auth)
                : withHash(request.getHashedPassword(), adding).handle(request.getPassword(), auth);
    }

    public CompletableFuture<RpcResult<AuthUserChangePasswordResponse>> setPassword(
            AuthUserChangePasswordRequest request, AuthInfo auth) {
        AuthenticatedCall<String, AuthUserChangePasswordResponse> setting = (hash, by) -> change(
                new AccountChange.SetPassword(request.getName(), hash),
                by,
                AuthUserChangePasswordResponse.getDefaultInstance());
        return withHash(request.getHashedPassword(), setting).handle(request.getPassword(), auth);
    }

    public CompletableFuture<RpcResult<AuthUserDeleteResponse>> deleteUser(
            AuthUserDeleteRequest request, AuthInfo auth) {
        return change(
                new AccountChange.DeleteUser(request.getName()), auth, AuthUserDeleteResponse.getDefaultInstance());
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

    public CompletableFuture<RpcResult<AuthRoleAddResponse>> addRole(AuthRoleAddRequest request, AuthInfo auth) {
        return change(new AccountChange.AddRole(request.getName()), auth, AuthRoleAddResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthRoleDeleteResponse>> deleteRole(
            AuthRoleDeleteRequest request, AuthInfo auth) {
        return change(
                new AccountChange.DeleteRole(request.getRole()), auth, AuthRoleDeleteResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthRoleRevokePermissionResponse>> revokePermission(
            AuthRoleRevokePermissionRequest request, AuthInfo auth) {
        return change(
                new AccountChange.RevokePermission(request.getRole(), range(request.getKey(), request.getRangeEnd())),
                auth,
                AuthRoleRevokePermissionResponse.getDefaultInstance());
    }

    public CompletableFuture<RpcResult<AuthRoleGrantPermissionResponse>> grantPermission(
            AuthRoleGrantPermissionRequest request, AuthInfo auth) {
        var given = request.getPerm();
        var type = given.getPermType();
        if (!request.hasPerm() || type == turtlelab.api.Permission.Type.UNRECOGNIZED) {
            return CompletableFuture.completedFuture(RpcResult.failed(
                    guard.check(auth, RequiredPermission.Level.ROOT).orElse(EtcdError.NO_PERMISSION_GIVEN)));
        }
        var permission = new Permission(
                range(given.getKey(), given.getRangeEnd()),
                type != turtlelab.api.Permission.Type.WRITE,
                type != turtlelab.api.Permission.Type.READ);
        return change(
                new AccountChange.GrantPermission(request.getName(), permission),
                auth,
                AuthRoleGrantPermissionResponse.getDefaultInstance());
    }

    private static KeyRange range(ByteString key, ByteString end) {
        return new KeyRange(Bytes.wrap(key.toByteArray()), Bytes.wrap(end.toByteArray()));
    }

    /** Uses the request's {@code hashedPassword} when it has no plain password. */
    private <A> AuthenticatedCall<String, A> withHash(String given, AuthenticatedCall<String, A> call) {

        return (password, auth) -> {
            if (given.isEmpty() || !password.isEmpty()) {
                return hashed(call).handle(password, auth);
            }
            var hash = decodeHash(given);
            return hash.isPresent()
                    ? call.handle(hash.get(), auth)
                    : CompletableFuture.completedFuture(RpcResult.failed(
                            guard.check(auth, RequiredPermission.Level.ROOT).orElse(EtcdError.INVALID_AUTH_CHANGE)));
        };
    }

    /** Empty unless the value is a bcrypt hash in Base64. */
    private static Optional<String> decodeHash(String value) {
        try {
            return Optional.of(new String(Base64.getDecoder().decode(value), UTF_8))
                    .filter(BCRYPT.asMatchPredicate());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Hashes the password before the call, but only after checking that the user is root. */
    private <A> AuthenticatedCall<String, A> hashed(AuthenticatedCall<String, A> call) {
        AuthenticatedCall<String, A> working =
                (password, auth) -> CompletableFuture.supplyAsync(() -> hash(password), hashing)
                        .thenCompose(hash -> call.handle(hash, auth));
        return (password, auth) -> guard.afterReadIndex(
                () -> guard.require(RequiredPermission.Level.ROOT, working).handle(password, auth));
    }

    private String hash(String password) {
        if (password.length() < SHORT_PASSWORD) {
            LOG.warn("a password of fewer than {} characters was set: it is easy to guess", SHORT_PASSWORD);
        }
        return passwordHasher.hash(password);
    }

    private <A extends Message> CompletableFuture<RpcResult<A>> change(AccountChange change, AuthInfo auth, A empty) {
        return guard.replica()
                .execute(Command.sentBy(auth, new Command.ChangeAccounts(change)))
                .thenApply(outcome -> RpcResult.of(outcome, _ -> withHeader(empty)));
    }

    @SuppressWarnings("unchecked") // A message's builder builds the same type.
    private <A extends Message> A withHeader(A empty) {
        return (A) empty.toBuilder()
                .setField(
                        empty.getDescriptorForType().findFieldByName("header"),
                        new ResponseHeaders(guard.replica()).now())
                .build();
    }
}

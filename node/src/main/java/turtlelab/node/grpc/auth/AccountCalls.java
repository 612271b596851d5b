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
import turtlelab.node.auth.Passwords;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Headers;
import turtlelab.node.grpc.Reply;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AccountChange;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Demand;
import turtlelab.node.state.auth.Permission;
import turtlelab.node.state.kv.KeyRange;

/**
 * The mutating calls of etcd's Auth service. Permissions are checked when the entry is applied.
 */
public final class AccountCalls {
    private static final Logger LOG = LoggerFactory.getLogger(AccountCalls.class);
    private static final int SHORT_PASSWORD = 8;

    /**
 * The options field, which the library's older message lacks, and its {@code no_password} value.
 */
    private static final int OPTIONS_FIELD = 3;

    private static final ByteString NO_PASSWORD = ByteString.fromHex("0801");
    private final Guard guard;
    private final Passwords passwords;
    private final Executor hashing;

    /**
 * Creates the calls.
 * @param hashing runs the slow password hashing; may reject it when overloaded
 */
    public AccountCalls(Guard guard, Passwords passwords, Executor hashing) {
        this.guard = guard;
        this.passwords = passwords;
        this.hashing = hashing;
    }

    /**
 * The request fields that create a user without a password.
 */
    public static UnknownFieldSet withoutPassword() {
        return UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(OPTIONS_FIELD, NO_PASSWORD)
                .build();
    }

    public UsersCall<AuthenticateRequest, AuthenticateResponse> login() {
        return new LoginCall(guard, passwords, hashing);
    }

    public CompletableFuture<Reply<AuthEnableResponse>> enable(
            AuthEnableRequest request, Asker asker) {
        return change(new AccountChange.Enable(), asker, AuthEnableResponse.getDefaultInstance());
    }

    public CompletableFuture<Reply<AuthDisableResponse>> disable(
            AuthDisableRequest request, Asker asker) {
        return change(new AccountChange.Disable(), asker, AuthDisableResponse.getDefaultInstance());
    }

    public CompletableFuture<Reply<AuthUserAddResponse>> addUser(
            AuthUserAddRequest request, Asker asker) {
        UsersCall<String, AuthUserAddResponse> adding =
                (hash, by) ->
                        change(
                                new AccountChange.AddUser(request.getName(), hash),
                                by,
                                AuthUserAddResponse.getDefaultInstance());
        var options = request.getUnknownFields().getField(OPTIONS_FIELD).getLengthDelimitedList();
        return options.stream().anyMatch(it -> it.startsWith(NO_PASSWORD))
                ? adding.answer("", asker)
                : withHash(request, adding).answer(request.getPassword(), asker);
    }

    public CompletableFuture<Reply<AuthUserChangePasswordResponse>> setPassword(
            AuthUserChangePasswordRequest request, Asker asker) {
        UsersCall<String, AuthUserChangePasswordResponse> setting =
                (hash, by) ->
                        change(
                                new AccountChange.SetPassword(request.getName(), hash),
                                by,
                                AuthUserChangePasswordResponse.getDefaultInstance());
        return withHash(request, setting).answer(request.getPassword(), asker);
    }

    public CompletableFuture<Reply<AuthUserDeleteResponse>> deleteUser(
            AuthUserDeleteRequest request, Asker asker) {
        return change(
                new AccountChange.DeleteUser(request.getName()),
                asker,
                AuthUserDeleteResponse.getDefaultInstance());
    }

    public CompletableFuture<Reply<AuthUserGrantRoleResponse>> grantRole(
            AuthUserGrantRoleRequest request, Asker asker) {
        return change(
                new AccountChange.GrantRole(request.getUser(), request.getRole()),
                asker,
                AuthUserGrantRoleResponse.getDefaultInstance());
    }

    public CompletableFuture<Reply<AuthUserRevokeRoleResponse>> revokeRole(
            AuthUserRevokeRoleRequest request, Asker asker) {
        return change(
                new AccountChange.RevokeRole(request.getName(), request.getRole()),
                asker,
                AuthUserRevokeRoleResponse.getDefaultInstance());
    }

    public CompletableFuture<Reply<AuthRoleAddResponse>> addRole(
            AuthRoleAddRequest request, Asker asker) {
        return change(
                new AccountChange.AddRole(request.getName()),
                asker,
                AuthRoleAddResponse.getDefaultInstance());
    }

    public CompletableFuture<Reply<AuthRoleDeleteResponse>> deleteRole(
            AuthRoleDeleteRequest request, Asker asker) {
        return change(
                new AccountChange.DeleteRole(request.getRole()),
                asker,
                AuthRoleDeleteResponse.getDefaultInstance());
    }

    public CompletableFuture<Reply<AuthRoleRevokePermissionResponse>> forbid(
            AuthRoleRevokePermissionRequest request, Asker asker) {
        return change(
                new AccountChange.Forbid(
                        request.getRole(), range(request.getKey(), request.getRangeEnd())),
                asker,
                AuthRoleRevokePermissionResponse.getDefaultInstance());
    }

    public CompletableFuture<Reply<AuthRoleGrantPermissionResponse>> permit(
            AuthRoleGrantPermissionRequest request, Asker asker) {
        var given = request.getPerm();
        var type = given.getPermType();
        if (!request.hasPerm() || type == io.etcd.jetcd.api.Permission.Type.UNRECOGNIZED) {
            return CompletableFuture.completedFuture(
                    Reply.failed(
                            guard.refusal(asker, Demand.Rank.ROOT)
                                    .orElse(EtcdError.NO_PERMISSION_GIVEN)));
        }
        var permission =
                new Permission(
                        range(given.getKey(), given.getRangeEnd()),
                        type != io.etcd.jetcd.api.Permission.Type.WRITE,
                        type != io.etcd.jetcd.api.Permission.Type.READ);
        return change(
                new AccountChange.Permit(request.getName(), permission),
                asker,
                AuthRoleGrantPermissionResponse.getDefaultInstance());
    }

    private static KeyRange range(ByteString key, ByteString end) {
        return new KeyRange(Bytes.wrap(key.toByteArray()), Bytes.wrap(end.toByteArray()));
    }

    /** Uses the request's {@code hashedPassword} when it has no plain password. */
    private <A> UsersCall<String, A> withHash(Message request, UsersCall<String, A> call) {
        var given = HashedPasswordField.read(request);
        return (password, asker) -> {
            if (given.isEmpty() || !password.isEmpty()) {
                return hashed(call).answer(password, asker);
            }
            var hash = HashedPasswordField.decode(given);
            return hash.isPresent()
                    ? call.answer(hash.get(), asker)
                    : CompletableFuture.completedFuture(
                            Reply.failed(
                                    guard.refusal(asker, Demand.Rank.ROOT)
                                            .orElse(EtcdError.INVALID_AUTH_CHANGE)));
        };
    }

    /**
 * Hashes the password before the call, but only after checking that the user is root.
 */
    private <A> UsersCall<String, A> hashed(UsersCall<String, A> call) {
        UsersCall<String, A> working =
                (password, asker) ->
                        CompletableFuture.supplyAsync(() -> hash(password), hashing)
                                .thenCompose(hash -> call.answer(hash, asker));
        return (password, asker) ->
                guard.upToDate(() -> guard.only(Demand.Rank.ROOT, working).answer(password, asker));
    }

    private String hash(String password) {
        if (password.length() < SHORT_PASSWORD) {
            LOG.warn(
                    "a password of fewer than {} characters was set: it is easy to guess",
                    SHORT_PASSWORD);
        }
        return passwords.hash(password);
    }

    private <A extends Message> CompletableFuture<Reply<A>> change(
            AccountChange change, Asker asker, A empty) {
        return guard.replica()
                .execute(Command.sentBy(asker, new Command.ChangeAccounts(change)))
                .thenApply(outcome -> Reply.of(outcome, _ -> headed(empty)));
    }

    @SuppressWarnings("unchecked") // A message's builder builds the same type.
    private <A extends Message> A headed(A empty) {
        return (A)
                empty.toBuilder()
                        .setField(
                                empty.getDescriptorForType().findFieldByName("header"),
                                new Headers(guard.replica()).now())
                        .build();
    }
}

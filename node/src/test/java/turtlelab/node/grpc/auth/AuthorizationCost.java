package turtlelab.node.grpc.auth;

import io.grpc.Metadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.auth.SimpleTokens;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AccountChange;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.Permission;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;

/**
 * A benchmark of the CPU time that authorization adds to one put in a cluster of three: one member
 * looks up the token, and each checks the entry. The user has a hundred permissions. {@code
 * .ci/overhead} runs it.
 */
final class AuthorizationCost {
    private static final int PUTS = 1_000_000;
    private static final int ROUNDS = 5;
    private static final int MEMBERS = 3;
    private static final int PERMISSIONS = 100;

    private final FakeReplica replica = new FakeReplica();
    private final SimpleTokens tokens = new SimpleTokens(Duration.ofHours(1), TimeSource.SYSTEM);
    private final AuthGuard guard = new AuthGuard(replica, Optional.of(tokens));

    private AuthorizationCost() {}

    public static void main(String[] args) {
        var cost = new AuthorizationCost();
        cost.addUsers();
        var headers = cost.logIn();
        double micros = 0;
        for (int round = 0; round < ROUNDS; round++) { // the last one counts
            micros = cost.microsOfAPut(headers);
        }
        System.out.printf("rights: add %.2f microseconds to a put%n", micros);
    }

    private void addUsers() {
        for (var name : List.of("root", "alice")) {
            change(new AccountChange.AddUser(name, ""));
            change(new AccountChange.AddRole(name));
            change(new AccountChange.GrantRole(name, name));
        }
        for (int i = 0; i < PERMISSIONS; i++) {
            var prefix = new KeyRange(Bytes.utf8("app" + i + "/"), Bytes.utf8("app" + i + "0"));
            change(new AccountChange.GrantPermission("alice", new Permission(prefix, true, true)));
        }
        change(new AccountChange.Enable());
        if (!replica.state().accounts().enabled()) {
            throw new IllegalStateException("authentication is off: nothing would be measured");
        }
    }

    private void change(AccountChange change) {
        replica.execute(new Command.ChangeAccounts(change)).join();
    }

    private Metadata logIn() {
        var letters = tokens.newSecret();
        var alice = new AuthInfo(
                AuthInfo.Method.LOGIN, "alice", replica.state().accounts().revision());
        tokens.register(new Command.LogIn(SimpleTokens.digest(letters), alice));
        var headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), letters + ".1");
        return headers;
    }

    private double microsOfAPut(Metadata headers) {
        var put = new Operation.Put(Bytes.utf8("app42/key"), Bytes.EMPTY, 0, false, false, false);
        long start = TimeSource.SYSTEM.nanos();
        for (int i = 0; i < PUTS; i++) {
            guard.call(this::authorizeOnEachMember, new Command.Write(put), headers)
                    .join();
        }
        return (TimeSource.SYSTEM.nanos() - start) / 1e3 / PUTS;
    }

    private CompletableFuture<RpcResult<Void>> authorizeOnEachMember(Command put, AuthInfo auth) {
        for (int member = 0; member < MEMBERS; member++) {
            if (guard.check(auth, RequiredPermission.of(Command.sentBy(auth, put)))
                    .isPresent()) {
                throw new IllegalStateException("alice was refused");
            }
        }
        return CompletableFuture.completedFuture(null);
    }
}

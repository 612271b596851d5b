package turtlelab.node.state.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.files.DiskFolder;

/** Applies random account changes, each through the log encoding. */
class AuthStoreTest {
    private static AccountChange change(Random random) {
        var names = List.of("root", "ann", "öl", "");
        var user = names.get(random.nextInt(4));
        var role = names.get(random.nextInt(4));
        var range = new KeyRange(Bytes.utf8(user), Bytes.utf8(names.get(random.nextInt(4))));
        var all = List.of(
                new AccountChange.Enable(),
                new AccountChange.Disable(),
                new AccountChange.AddUser(user, role),
                new AccountChange.DeleteUser(user),
                new AccountChange.SetPassword(user, "hash"),
                new AccountChange.GrantRole(user, role),
                new AccountChange.GrantRole(user, user),
                new AccountChange.RevokeRole(user, role),
                new AccountChange.AddRole(role),
                new AccountChange.DeleteRole(role),
                new AccountChange.GrantPermission(role, new Permission(range, true, random.nextBoolean())),
                new AccountChange.RevokePermission(role, range));
        return all.get(random.nextInt(all.size()));
    }

    private static List<?> all(AuthStore store) {
        var now = store.current();
        return List.of(
                store.checksum(),
                now.enabled(),
                now.revision(),
                now.userNames().stream().map(now::user).toList(),
                now.roleNames().stream().map(now::role).toList());
    }

    @Test
    void accountsSurviveReopeningAndRootIsNeverLockedOut(@TempDir Path folder) throws Exception {
        var random = new Random(1);
        var id = new ProposalId(new MemberId(1), 1);
        try (var storage = Storage.open(new DiskFolder(folder), "state.mv")) {
            var table = storage.table("accounts");
            var store = new AuthStore(table);
            assertThat(store.checksum())
                    .as("as members of earlier releases sum up")
                    .isZero();
            for (int i = 0; i < 3000; i++) {
                var change = change(random);
                var before = all(store);
                var command = Command.sentBy(
                        new AuthInfo(List.of(AuthInfo.Method.values()).get(random.nextInt(6)), "ann", i),
                        new Command.ChangeAccounts(change));
                assertThat(CommandCodec.decode(CommandCodec.encode(id, command)).command())
                        .isEqualTo(command);
                store.apply(change).ifPresent(_ -> assertThat(all(store)).isEqualTo(before));
                assertThat(all(new AuthStore(table))).isEqualTo(all(store));
                assertThat(!store.current().enabled()
                                || store.current().user("root").orElseThrow().isRoot())
                        .isTrue();
            }
        }
    }
}

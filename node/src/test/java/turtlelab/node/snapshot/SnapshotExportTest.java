package turtlelab.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.auth.AccountChange;
import turtlelab.node.state.auth.Permission;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.v2.V2Command;
import turtlelab.node.storage.Storage;

/** Tests that a state survives a round trip through etcd's format. */
class SnapshotExportTest {
    private static final String HASH = "$2a$10$" + "x".repeat(53);

    @TempDir
    private Path folder;

    private final Storage storage = Storage.inMemory();
    private final ReplicatedState state = ReplicatedState.open(storage);

    @Test
    void versionsDeletionsAndLeasesComeBack() throws IOException {
        apply(new Command.GrantLease(-5, 60), new Command.GrantLease(7, 9));
        var both = List.<Operation>of(put("a", 7), put("b", -5), put("c", 0));
        apply(new Command.Write(new Operation.Txn(List.of(), both, List.of())));
        apply(new Command.Write(put("a", 0)), new Command.RevokeLease(-5), new Command.Compact(3));

        var restored = assertTablesComeBack("kv.revisions", "leases");

        assertThat(restored.kv().revision()).isEqualTo(4);
        assertThat(restored.kv().compactedRevision()).isEqualTo(3);
    }

    @Test
    void v2KeysOfAnyLengthComeBack() throws IOException {
        var content = V2Command.Content.file("v".repeat(100_000));
        apply(new Command.V2(new V2Command.Set("/d/" + "k".repeat(40_000), content)));

        assertTablesComeBack("v2.nodes", "v2.events");
    }

    @Test
    void accountsComeBackWithTheAgeOfTheirLogins() throws IOException {
        var range = new KeyRange(Bytes.utf8("a"), Bytes.utf8("b"));
        List.of(
                        new AccountChange.AddUser("root", HASH),
                        new AccountChange.AddUser("certified", ""),
                        new AccountChange.GrantRole("root", "root"),
                        new AccountChange.AddRole("r"),
                        new AccountChange.GrantPermission("r", new Permission(range, false, true)),
                        new AccountChange.Enable())
                .forEach(change -> apply(new Command.ChangeAccounts(change)));

        assertThat(assertTablesComeBack("accounts").accounts().enabled()).isTrue();
    }

    @Test
    void aRevisionThatNoKeyHasComesBack() throws IOException {
        KvStore.open(storage).bumpRevision(1000, false);

        var restored = ReplicatedState.open(SnapshotFixtures.restored(saved()));

        assertThat(restored.kv().revision()).isEqualTo(1001);
        assertThat(restored.kv().keys()).isZero();
        assertThat(restored.kv().compactedRevision()).isEqualTo(KvStore.NEVER);
    }

    @Test
    void aCorruptAlarmIsAWarningOnRestore() throws IOException {
        apply(new Command.RaiseAlarm(new RaisedAlarm(new MemberId(0xab), Alarm.CORRUPT)));

        try (var file = SnapshotFile.open(saved(), ChecksumPolicy.REQUIRED)) {
            assertThat(file.warnings()).singleElement().asString().contains("ab had the alarm");
        }
    }

    private ReplicatedState assertTablesComeBack(String... tables) throws IOException {
        var restored = SnapshotFixtures.restored(saved());
        for (var table : tables) {
            assertThat(rows(restored, table)).isNotEmpty().isEqualTo(rows(storage, table));
        }
        return ReplicatedState.open(restored);
    }

    private Path saved() throws IOException {
        state.save();
        return Files.write(folder.resolve("snapshot.db"), SnapshotFixtures.of(storage));
    }

    private void apply(Command... commands) {
        for (var command : commands) {
            assertThat(state.apply(command, 1)).isNotInstanceOf(ApplyResult.Refused.class);
        }
    }

    private static Operation put(String key, long lease) {
        return new Operation.Put(Bytes.utf8(key), Bytes.utf8("1"), lease, false, false, false);
    }

    private static List<Bytes> rows(Storage storage, String table) {
        var rows = new ArrayList<Bytes>();
        for (var entries = storage.table(table).from(Bytes.EMPTY); entries.next(); ) {
            rows.addAll(List.of(entries.key(), entries.value()));
        }
        return rows;
    }
}

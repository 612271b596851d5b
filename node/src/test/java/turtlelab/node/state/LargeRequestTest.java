package turtlelab.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/**
 * Tests of a request whose changes exceed the heap limit: they are spilled to the file, and a crash
 * before the commit leaves no trace of it.
 */
class LargeRequestTest {
    private static final int KEYS = 1_500;
    private static final SnapshotMetadata BEFORE = new SnapshotMetadata(100, 1, Bytes.utf8("members"));
    private static final KeyRange ALL = new KeyRange(Bytes.utf8("k"), Bytes.utf8("l"));

    @TempDir
    private Path folder;

    private Storage storage;
    private ReplicatedState state;

    @BeforeEach
    void open() throws IOException {
        storage = Storage.open(folder.resolve("state.mv"));
        state = ReplicatedState.open(storage);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    @Test
    void deletingManyKeysIsAtomic() throws IOException {
        fill(0);
        assertNothingIsLeftOf(new Command.Write(new Operation.Delete(ALL, false)));
    }

    @Test
    void revokingALeaseWithManyKeysIsAtomic() throws IOException {
        fill(1);
        assertNothingIsLeftOf(new Command.RevokeLease(1));
    }

    @Test
    void theExpiryOfManyLeasesIsAtomic() throws IOException {
        fill(3);
        assertNothingIsLeftOf(new Command.ExpireLeases(List.of(1L, 2L, 3L), 1));
    }

    /** The request is small, and what it writes is not. */
    @Test
    void putsThatKeepLargeValuesAreAtomic() throws IOException {
        var value = Bytes.utf8("v".repeat(500_000));
        var keepers = new ArrayList<Operation>();
        for (int i = 0; i < 30; i++) {
            var key = Bytes.utf8("large" + i);
            apply(new Command.Write(new Operation.Put(key, value, 0, false, false, false)));
            keepers.add(new Operation.Put(key, Bytes.EMPTY, 0, false, true, false));
            storage.commit(BEFORE);
        }
        assertNothingIsLeftOf(new Command.Write(new Operation.Txn(List.of(), keepers, List.of())));
    }

    private void assertNothingIsLeftOf(Command command) throws IOException {
        state.publish(BEFORE.index());
        var before = state.hash();
        long fileBytes = storage.size().allocated();
        apply(command);
        state.publish(BEFORE.index() + 1);
        assertThat(storage.size().allocated()).as("changes were spilled").isGreaterThan(fileBytes);

        try (var crashed = Storage.open(Files.copy(folder.resolve("state.mv"), folder.resolve("copy")))) {
            var again = ReplicatedState.open(crashed);
            assertThat(crashed.metadata()).isEqualTo(BEFORE);
            assertThat(again.hash()).isEqualTo(before);
            again.apply(command, 1);
            again.publish(BEFORE.index() + 1);
            assertThat(again.hash()).isEqualTo(state.hash());
            assertThat(again.kv().revision()).isEqualTo(state.kv().revision());
        }
    }

    /** Puts keys of ten kilobytes, spread over this many leases, or none. */
    private void fill(int leases) {
        for (long lease = 1; lease <= leases; lease++) {
            apply(new Command.GrantLease(lease, 60));
        }
        var empty = Bytes.EMPTY;
        for (int i = 0; i < KEYS; i++) {
            var key = Bytes.utf8("k%010000d".formatted(i));
            var lease = leases == 0 ? 0 : 1 + i % leases;
            apply(new Command.Write(new Operation.Put(key, empty, lease, false, false, false)));
            if (i % 500 == 499) {
                storage.commit(BEFORE);
            }
        }
    }

    private void apply(Command command) {
        state.apply(command, 1);
    }
}

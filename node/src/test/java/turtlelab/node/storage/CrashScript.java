package turtlelab.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import turtlelab.node.base.Bytes;
import turtlelab.node.sim.disk.SimulatedFolder;
import turtlelab.node.storage.files.StateFolder;

/**
 * A seeded random sequence of an apply thread's storage operations, with the expected table content
 * after each entry.
 */
final class CrashScript {
    static final String FILE = "state.mv";
    private static final String LARGE = "large";

    private final SplittableRandom random;
    private final Map<Long, TreeMap<String, Bytes>> history = new HashMap<>();
    private TreeMap<String, Bytes> now = new TreeMap<>();
    private long index;
    private Storage storage;
    private long committed;
    private long durable;

    CrashScript(long seed, StateFolder folder) throws IOException {
        this.random = new SplittableRandom(seed);
        history.put(0L, new TreeMap<>());
        this.storage = Storage.open(folder, FILE);
    }

    /** Applies an entry, or performs one operation between entries. */
    void step() throws IOException {
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 -> entry();
            case 5, 6, 7, 8, 9 -> commit();
            case 10, 11, 12 -> durable = storage.sync().index();
            case 13 -> storage.compactChunks();
            case 14 -> storage.rewrite(1 << random.nextInt(12, 20));
            case 15, 16 -> shrink();
            case 17, 18 -> largeEntry();
            default -> snapshot();
        }
    }

    private void commit() {
        storage.commit(metadata());
        committed = index;
    }

    private void entry() {
        for (int i = random.nextInt(1, 40); i > 0; i--) {
            var name = "t" + random.nextInt(3);
            var key = Bytes.utf8("k" + random.nextInt(200));
            if (random.nextInt(4) == 0) {
                storage.table(name).remove(key);
                now.remove(name + "/" + key.utf8());
            } else {
                put(name, key, random.nextInt(300));
            }
        }
        applied();
    }

    private void put(String table, Bytes key, int length) {
        var value = Bytes.utf8(index + "x".repeat(length));
        storage.table(table).put(key, value);
        now.put(table + "/" + key.utf8(), value);
    }

    private void applied() {
        index++;
        history.put(index, new TreeMap<>(now));
    }

    private void shrink() {
        storage.shrink(metadata());
        committed = index;
    }

    /** An entry that is spilled in parts, and also changes an existing key. */
    private void largeEntry() {
        var first = Bytes.utf8("%08d".formatted(index));
        int valueBytes = random.nextInt(4) == 0 ? 8_000 : 100; // Large ones leave gaps that a shrink must close.
        for (int part = random.nextInt(1, 4); part > 0; part--) {
            for (int i = 0; i < 20; i++) {
                put(LARGE, Bytes.utf8(first.utf8() + "-" + part + "-" + i), valueBytes);
            }
            put("t0", Bytes.utf8("k" + part), 100);
            storage.spill();
            if (random.nextInt(4) == 0) {
                durable = storage.sync().index();
            }
        }
        applied();
        if (random.nextInt(3) == 0) {
            storage.table(LARGE).clear();
            now.keySet().removeIf(key -> key.startsWith(LARGE));
            applied();
        }
    }

    /** Installs a snapshot of the same content, as if a leader had sent it. */
    private void snapshot() throws IOException {
        try (var snapshot = storage.snapshot(metadata());
                var writer = StateSnapshotWriter.replacing(storage, metadata())) {
            var buffer = ByteBuffer.allocate(random.nextInt(100, 100_000));
            while (snapshot.read(buffer) >= 0) {
                writer.write(buffer.flip());
                buffer.clear();
            }
            var old = storage;
            storage = writer.install();
            old.retire();
            committed = index;
            durable = index;
        }
    }

    private SnapshotMetadata metadata() {
        return new SnapshotMetadata(index, 1, Bytes.utf8("members at " + index));
    }

    /** The index that must survive a kill. */
    long committed() {
        return committed;
    }

    /** The index that must survive a power loss. */
    long durable() {
        return durable;
    }

    /** Checks that recovery finds exactly the state of one index. */
    Storage check(SimulatedFolder left, long minIndex) throws IOException {
        var found = Storage.open(left.open(), FILE);
        var metadata = found.metadata();
        assertThat(metadata.index()).isGreaterThanOrEqualTo(minIndex);
        assertThat(contents(found)).isEqualTo(history.get(metadata.index()));
        assertThat(left.files()).containsExactly(FILE);
        return found;
    }

    /** Continues from the recovered state. */
    void restart(SimulatedFolder left, long minIndex) throws IOException {
        storage = check(left, minIndex);
        index = storage.metadata().index();
        now = new TreeMap<>(history.get(index));
        committed = index;
        durable = index;
    }

    private static Map<String, Bytes> contents(Storage storage) {
        var contents = new TreeMap<String, Bytes>();
        for (var name : new String[] {"t0", "t1", "t2", LARGE}) {
            for (var entries = storage.table(name).from(Bytes.EMPTY); entries.next(); ) {
                contents.put(name + "/" + entries.key().utf8(), entries.value());
            }
        }
        return contents;
    }
}

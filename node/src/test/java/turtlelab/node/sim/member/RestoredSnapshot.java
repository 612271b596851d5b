package turtlelab.node.sim.member;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import turtlelab.node.base.Bytes;
import turtlelab.node.snapshot.ChecksumPolicy;
import turtlelab.node.snapshot.SnapshotExport;
import turtlelab.node.snapshot.SnapshotFile;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.StateRestorer;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.StateSnapshotSink;
import turtlelab.node.storage.Storage;

/**
 * A snapshot of an earlier cluster, from which another is restored. Its data is in no entry of the
 * new log.
 */
final class RestoredSnapshot {
    private static final int REQUESTS = 200;

    private final List<Item> items;

    /** An entry of a table. */
    private record Item(String table, Bytes key, Bytes value) {}

    private RestoredSnapshot(List<Item> items) {
        this.items = items;
    }

    /** A snapshot of a cluster that served requests of every kind. */
    static RestoredSnapshot sample() throws IOException {
        var storage = Storage.inMemory();
        var referenceState = new ReferenceState(ReplicatedState.open(storage));
        var generator = new CommandGenerator(new SplittableRandom(1), referenceState);
        for (int i = 1; i <= REQUESTS; i++) {
            referenceState.state().apply(generator.next(-i, 1), 1);
            referenceState.state().publish(i);
        }
        referenceState.state().save();
        var file = Files.createTempFile("snapshot", ".db");
        try {
            save(storage, file);
            var noted = new RecordingSink();
            try (var snapshot = SnapshotFile.open(file, ChecksumPolicy.REQUIRED)) {
                snapshot.read(noted);
            }
            return new RestoredSnapshot(noted.items);
        } finally {
            Files.delete(file);
        }
    }

    private static void save(Storage storage, Path file) throws IOException {
        try (var image = storage.snapshot(new SnapshotMetadata(REQUESTS, 1, Bytes.EMPTY));
                var out = Files.newByteChannel(file, StandardOpenOption.WRITE)) {
            SnapshotExport.send(image, (piece, _) -> out.write(piece));
        }
    }

    /** Fills an empty storage, as restoring does. */
    void restoreInto(Storage storage, SnapshotMetadata mark) {
        var stateRestorer = new StateRestorer(storage);
        var table = "";
        for (var item : items) {
            if (!item.table().equals(table)) {
                table = item.table();
                stateRestorer.table(table);
            }
            stateRestorer.entry(item.key(), item.value());
        }
        stateRestorer.finish(mark, 0, false);
    }

    private static final class RecordingSink implements StateSnapshotSink {
        private final List<Item> items = new ArrayList<>();
        private String table = "";

        @Override
        public void header(SnapshotMetadata mark) {}

        @Override
        public void table(String name) {
            table = name;
        }

        @Override
        public void entry(Bytes key, Bytes value) {
            items.add(new Item(table, key, value));
        }
    }
}

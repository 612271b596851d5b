package turtlelab.node.sim.member;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import turtlelab.node.base.Bytes;
import turtlelab.node.snapshot.Checksum;
import turtlelab.node.snapshot.SnapshotExport;
import turtlelab.node.snapshot.SnapshotFile;
import turtlelab.node.state.Restoration;
import turtlelab.node.state.State;
import turtlelab.node.storage.ImageSink;
import turtlelab.node.storage.Mark;
import turtlelab.node.storage.Storage;

/**
 * A snapshot of an earlier cluster, from which another is restored. Its data is in no entry of the new log.
 */
final class Inheritance {
    private static final int REQUESTS = 200;

    private final List<Item> items;

    /** An entry of a table. */
    private record Item(String table, Bytes key, Bytes value) {}

    private Inheritance(List<Item> items) {
        this.items = items;
    }

    /**
 * A snapshot of a cluster that served requests of every kind.
 */
    static Inheritance ofSomebody() throws IOException {
        var storage = Storage.inMemory();
        var truth = new Truth(State.open(storage));
        var requests = new Requests(new SplittableRandom(1), truth);
        for (int i = 1; i <= REQUESTS; i++) {
            truth.state().apply(requests.next(-i, 1), 1);
            truth.state().publish(i);
        }
        truth.state().save();
        var file = Files.createTempFile("snapshot", ".db");
        try {
            save(storage, file);
            var noted = new Noting();
            try (var snapshot = SnapshotFile.open(file, Checksum.REQUIRED)) {
                snapshot.read(noted);
            }
            return new Inheritance(noted.items);
        } finally {
            Files.delete(file);
        }
    }

    private static void save(Storage storage, Path file) throws IOException {
        try (var image = storage.image(new Mark(REQUESTS, 1, Bytes.EMPTY));
                var out = Files.newByteChannel(file, StandardOpenOption.WRITE)) {
            SnapshotExport.send(image, (piece, _) -> out.write(piece));
        }
    }

    /** Fills an empty storage, as restoring does. */
    void into(Storage storage, Mark mark) {
        var restoration = new Restoration(storage);
        var table = "";
        for (var item : items) {
            if (!item.table().equals(table)) {
                table = item.table();
                restoration.table(table);
            }
            restoration.entry(item.key(), item.value());
        }
        restoration.finish(mark, 0, false);
    }

    private static final class Noting implements ImageSink {
        private final List<Item> items = new ArrayList<>();
        private String table = "";

        @Override
        public void header(Mark mark) {}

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

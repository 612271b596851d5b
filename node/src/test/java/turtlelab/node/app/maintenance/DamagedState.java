package turtlelab.node.app.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import turtlelab.node.base.Bytes;
import turtlelab.node.storage.Storage;

/**
 * A tool that corrupts a stopped node's data without breaking any checksum. Also a program, for
 * nodes that are processes: {@code DamagedState DATA_DIR}.
 */
public final class DamagedState {
    private DamagedState() {}

    /** Runs as a program. */
    public static void main(String[] args) throws IOException {
        damage(Path.of(args[0]));
    }

    /** Changes the last byte of the oldest version of a key. */
    public static void damage(Path dataDir) throws IOException {
        try (var storage = Storage.open(dataDir.resolve("member/state.mv"))) {
            var revisions = storage.table("kv.revisions");
            var entries = revisions.from(Bytes.EMPTY);
            if (!entries.next()) {
                throw new IllegalStateException("there is no key to damage");
            }
            var version = entries.value().toByteArray();
            version[version.length - 1] ^= 1;
            revisions.put(entries.key(), Bytes.wrap(version));
            storage.commit(storage.metadata());
            storage.sync();
        }
    }
}

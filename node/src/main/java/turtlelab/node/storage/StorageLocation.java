package turtlelab.node.storage;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.node.storage.files.StateFolder;

/**
 * The location of a storage's file. Each incoming snapshot gets its own file next to it, because a
 * transfer may start before the previous one is abandoned.
 */
record StorageLocation(StateFolder folder, String name, AtomicLong transfers) {
    private static final String INCOMING = ".incoming";

    StorageLocation(StateFolder folder, String name) {
        this(folder, name, new AtomicLong());
    }

    /** The location for the next incoming snapshot. */
    StorageLocation incoming() {
        return new StorageLocation(folder, name + INCOMING + "-" + transfers.incrementAndGet());
    }

    /** Deletes the files of interrupted transfers; no transfer may be running. */
    void discardLeftovers() throws IOException {
        for (var file : folder.list()) {
            if (file.startsWith(name + INCOMING)) {
                folder.delete(file);
            }
        }
    }

    @Override
    public String toString() {
        return folder.describe(name);
    }
}

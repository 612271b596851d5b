package turtlelab.node.storage;

import java.io.IOException;
import turtlelab.common.base.ExitMarker;

/** Thrown when a state file cannot be used. The message names the file, the reason and the fix. */
public final class StorageException extends IOException {
    private static final long serialVersionUID = 1;

    private StorageException(String message, Throwable cause) {
        super(message, cause);
    }

    static StorageException inUse(String file, Throwable cause) {
        return new StorageException("state file " + file + " is in use by another process; stop that one first", cause);
    }

    static StorageException damaged(String file, String reason, Throwable cause) {
        return new StorageException(
                "state file "
                        + file
                        + " is damaged ("
                        + reason
                        + "); remove this member from the cluster, " + ExitMarker.DAMAGED_DATA
                        + " (in a lab: `labctl replace NAME`): it will fetch the state from the others",
                cause);
    }

    static StorageException unknownFormat(String file, String found) {
        return new StorageException(
                "state file "
                        + file
                        + " has format "
                        + found
                        + ", which this version does not know; use the version that wrote it",
                new IllegalStateException(found));
    }
}

package turtlelab.node.storage;

/**
 * Thrown to a reader of a storage that was closed, or replaced by a newer one.
 */
public final class StorageRetired extends IllegalStateException {
    private static final long serialVersionUID = 1;

    StorageRetired() {
        super("this storage is closed");
    }
}

package turtlelab.node.storage;

/** Thrown to a reader of a storage that was closed, or replaced by a newer one. */
public final class StorageRetiredException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public StorageRetiredException() {
        super("this storage is closed");
    }
}

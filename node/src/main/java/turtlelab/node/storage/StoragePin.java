package turtlelab.node.storage;

import org.h2.mvstore.MVStore;

/** A reader's hold on the pages it may read; see {@link Storage#pin}. Its owner closes it once. */
public final class StoragePin implements AutoCloseable {
    private final Storage storage;
    private final MVStore.TxCounter counter;

    StoragePin(Storage storage, MVStore.TxCounter counter) {
        this.storage = storage;
        this.counter = counter;
    }

    @Override
    public void close() {
        storage.release(counter);
    }
}

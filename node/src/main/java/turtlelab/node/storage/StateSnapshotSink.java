package turtlelab.node.storage;

import java.io.IOException;
import turtlelab.node.base.Bytes;

/** A consumer of a snapshot's content, in order: its metadata, then each table's entries. */
public interface StateSnapshotSink {
    /** Discards everything; used for validation. */
    StateSnapshotSink DISCARD = new StateSnapshotSink() {
        @Override
        public void header(SnapshotMetadata metadata) {}

        @Override
        public void table(String name) {}

        @Override
        public void entry(Bytes key, Bytes value) {}
    };

    void header(SnapshotMetadata metadata) throws IOException;

    void table(String name);

    void entry(Bytes key, Bytes value);
}

package turtlelab.node.snapshot;

import java.io.IOException;
import turtlelab.node.storage.StateSnapshotSink;

/**
 * The content of a snapshot file in one of its formats. Both methods throw, with the reason, if it
 * is damaged.
 */
sealed interface SnapshotContent permits BoltSnapshot, LegacySnapshot {
    /** Validates all content without retaining it. */
    SnapshotSummary check() throws IOException;

    /** Sends the state's tables to the sink, without the metadata. */
    void read(StateSnapshotSink sink) throws IOException;
}

package turtlelab.node.bolt;

import java.io.IOException;
import turtlelab.node.base.Bytes;

/**
 * A receiver of a file's content: buckets by ascending name, each followed by its entries by key.
 */
public interface BoltSink {
    void bucket(Bytes name) throws IOException;

    void entry(Bytes key, Bytes value) throws IOException;

    /** The same, for a sink that can avoid a copy. */
    default void entry(Bytes key, BoltValue value) throws IOException {
        entry(key, value.encoded());
    }
}

package turtlelab.node.bolt;

import java.io.IOException;
import turtlelab.node.base.Bytes;

/** Who is told what a file holds: buckets by ascending name, behind each its entries by key. */
public interface BoltSink {
    void bucket(Bytes name) throws IOException;

    void entry(Bytes key, Bytes value) throws IOException;

    /** The same, for a sink that can do with fewer copies. */
    default void entry(Bytes key, Value value) throws IOException {
        entry(key, value.encoded());
    }
}

package turtlelab.node.state.v2;

import java.util.function.BiConsumer;
import turtlelab.node.base.Bytes;

/** A backing store for the tree's nodes or its newest events. The file's owner commits it. */
public interface V2Store {
    void put(Bytes key, Bytes value);

    void remove(Bytes key);

    /** Everything that was put, in the order of the keys. */
    void forEach(BiConsumer<Bytes, Bytes> action);
}

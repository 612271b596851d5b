package turtlelab.node.state;

import turtlelab.node.state.mvcc.index.KeyMemory;

/** A listener for the progress of loading a state from its tables. It may throw to abandon the load. */
@FunctionalInterface
public interface LoadListener {
    LoadListener NONE = _ -> {};

    /** Reports that one more row is loaded, with the estimated memory of everything so far. */
    void addRow(KeyMemory memory);
}

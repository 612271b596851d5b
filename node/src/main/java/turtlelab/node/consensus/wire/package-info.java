/** Bounds-checked codecs for Raft messages, entries and membership changes. */
@NullMarked
package turtlelab.node.consensus.wire;

import org.jspecify.annotations.NullMarked;

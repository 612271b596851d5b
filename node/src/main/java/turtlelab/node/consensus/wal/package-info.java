/** The write-ahead log: Raft's hard state and entries in checksummed segments on disk. */
@NullMarked
package turtlelab.node.consensus.wal;

import org.jspecify.annotations.NullMarked;

/** Pure trackers of votes, replication progress, read rounds, duplicates and ticks. */
@NullMarked
package turtlelab.node.consensus.raft.tracker;

import org.jspecify.annotations.NullMarked;

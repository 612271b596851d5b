/** Tests of the Raft trackers. */
@NullMarked
package turtlelab.node.consensus.raft.tracker;

import org.jspecify.annotations.NullMarked;

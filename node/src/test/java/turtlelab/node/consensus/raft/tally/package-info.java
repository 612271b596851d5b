/**
 * Tests of the Raft trackers.
 */
@NullMarked
package turtlelab.node.consensus.raft.tally;

import org.jspecify.annotations.NullMarked;

/**
 * Tests of the Raft engine's threads.
 */
@NullMarked
package turtlelab.node.consensus.threads;

import org.jspecify.annotations.NullMarked;

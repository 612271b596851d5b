/** Tests of the Raft engine's threads. */
@NullMarked
package turtlelab.node.consensus.runtime;

import org.jspecify.annotations.NullMarked;

/** The threads and queues that run the Raft engine in production. */
@NullMarked
package turtlelab.node.consensus.runtime;

import org.jspecify.annotations.NullMarked;

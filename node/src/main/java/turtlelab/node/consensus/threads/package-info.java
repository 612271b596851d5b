/**
 * The threads and queues that run the Raft engine in production.
 */
@NullMarked
package turtlelab.node.consensus.threads;

import org.jspecify.annotations.NullMarked;

/** Locks and elections: queues of leased keys, in which the oldest key is the holder. */
@NullMarked
package turtlelab.node.lease.concurrency;

import org.jspecify.annotations.NullMarked;

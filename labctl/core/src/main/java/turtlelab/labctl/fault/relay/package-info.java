/** A TCP proxy that applies faults to each direction, and observes or holds Raft messages. */
@NullMarked
package turtlelab.labctl.fault.relay;

import org.jspecify.annotations.NullMarked;

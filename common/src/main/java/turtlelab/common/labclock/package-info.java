/** The clock that a lab's nodes share, and the Raft status that they report to the lab. */
@NullMarked
package turtlelab.common.labclock;

import org.jspecify.annotations.NullMarked;

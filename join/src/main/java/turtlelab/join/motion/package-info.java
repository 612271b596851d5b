/** The clock that the nodes of a lab share, and what a node shows to its lab. */
@NullMarked
package turtlelab.join.motion;

import org.jspecify.annotations.NullMarked;

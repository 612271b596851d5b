/** The state that events add up to, and its descriptions. No clock, network or randomness. */
@NullMarked
package turtlelab.classroom.state;

import org.jspecify.annotations.NullMarked;

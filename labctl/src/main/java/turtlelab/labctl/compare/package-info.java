/** Experiments that compare how two variants of a cluster operation affect write availability. */
@NullMarked
package turtlelab.labctl.compare;

import org.jspecify.annotations.NullMarked;

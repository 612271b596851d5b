/** Incidents in a lab: their beginning, the examination of a repair, their end. */
@NullMarked
package turtlelab.labctl.incident;

import org.jspecify.annotations.NullMarked;

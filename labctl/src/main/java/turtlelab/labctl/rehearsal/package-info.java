/** Fills labctl's AOT cache: plays the common commands once, against stand-ins for nodes. */
@NullMarked
package turtlelab.labctl.rehearsal;

import org.jspecify.annotations.NullMarked;

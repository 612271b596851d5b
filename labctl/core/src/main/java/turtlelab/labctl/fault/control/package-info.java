/** The client of the fault daemon's control socket. */
@NullMarked
package turtlelab.labctl.fault.control;

import org.jspecify.annotations.NullMarked;

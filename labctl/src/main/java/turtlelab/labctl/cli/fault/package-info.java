/** The commands that inject and heal faults, and check consistency. */
@NullMarked
package turtlelab.labctl.cli.fault;

import org.jspecify.annotations.NullMarked;

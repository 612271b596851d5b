/** The command {@code labctl time}. */
@NullMarked
package turtlelab.labctl.cli.time;

import org.jspecify.annotations.NullMarked;

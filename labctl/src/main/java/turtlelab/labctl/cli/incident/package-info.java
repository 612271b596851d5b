/** The verb {@code incident}. */
@NullMarked
package turtlelab.labctl.cli.incident;

import org.jspecify.annotations.NullMarked;

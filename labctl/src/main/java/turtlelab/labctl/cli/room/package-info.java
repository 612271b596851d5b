/** The verb {@code room}. */
@NullMarked
package turtlelab.labctl.cli.room;

import org.jspecify.annotations.NullMarked;

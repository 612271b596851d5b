/** The subcommands of {@code labctl room}. */
@NullMarked
package turtlelab.labctl.cli.room;

import org.jspecify.annotations.NullMarked;

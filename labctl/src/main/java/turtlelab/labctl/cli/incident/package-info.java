/** The subcommands of {@code labctl incident}. */
@NullMarked
package turtlelab.labctl.cli.incident;

import org.jspecify.annotations.NullMarked;

/** The subcommands of {@code labctl discovery}. */
@NullMarked
package turtlelab.labctl.cli.discovery;

import org.jspecify.annotations.NullMarked;

/** The subcommands of {@code labctl auto}, which inspect and control automatic clustering. */
@NullMarked
package turtlelab.labctl.cli.auto;

import org.jspecify.annotations.NullMarked;

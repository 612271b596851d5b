/** The subcommands of {@code labctl lesson}. */
@NullMarked
package turtlelab.labctl.cli.lesson;

import org.jspecify.annotations.NullMarked;

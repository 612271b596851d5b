/** The subcommands of {@code labctl dns} and {@code labctl dns-cluster}. */
@NullMarked
package turtlelab.labctl.cli.dns;

import org.jspecify.annotations.NullMarked;

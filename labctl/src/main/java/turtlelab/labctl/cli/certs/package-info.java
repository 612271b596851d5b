/** The subcommands of {@code labctl certs}. */
@NullMarked
package turtlelab.labctl.cli.certs;

import org.jspecify.annotations.NullMarked;

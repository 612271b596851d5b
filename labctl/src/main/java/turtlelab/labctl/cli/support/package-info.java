/** Support for all commands: the session, lab selection, shared options and output. */
@NullMarked
package turtlelab.labctl.cli.support;

import org.jspecify.annotations.NullMarked;

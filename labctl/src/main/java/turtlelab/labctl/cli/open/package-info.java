/**
 * Support for all commands: the session, lab selection, shared options and output.
 */
@NullMarked
package turtlelab.labctl.cli.open;

import org.jspecify.annotations.NullMarked;

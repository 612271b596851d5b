/** The labctl command line: entry point, commands and exit codes. */
@NullMarked
package turtlelab.labctl.cli;

import org.jspecify.annotations.NullMarked;

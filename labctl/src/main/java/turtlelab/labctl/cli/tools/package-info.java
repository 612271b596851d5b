/** The commands that install real programs, and point a shell at a lab. */
@NullMarked
package turtlelab.labctl.cli.tools;

import org.jspecify.annotations.NullMarked;

/** The lab lifecycle commands. They declare flags and help, and delegate all decisions. */
@NullMarked
package turtlelab.labctl.cli.lifecycle;

import org.jspecify.annotations.NullMarked;

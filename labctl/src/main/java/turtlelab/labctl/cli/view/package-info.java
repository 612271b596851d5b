/** The command {@code labctl view}. */
@NullMarked
package turtlelab.labctl.cli.view;

import org.jspecify.annotations.NullMarked;

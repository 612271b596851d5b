/** The verb {@code lesson}. */
@NullMarked
package turtlelab.labctl.cli.lesson;

import org.jspecify.annotations.NullMarked;

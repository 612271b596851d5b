/** The operations on a lab that commands, steps and lessons share. */
@NullMarked
package turtlelab.labctl.provider;

import org.jspecify.annotations.NullMarked;

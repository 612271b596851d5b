/** The training run for labctl's AOT cache: runs the common commands once against stub servers. */
@NullMarked
package turtlelab.labctl.aot;

import org.jspecify.annotations.NullMarked;

/**
 * The training run for labctl's AOT cache: runs the common commands once against stub servers.
 */
@NullMarked
package turtlelab.labctl.rehearsal;

import org.jspecify.annotations.NullMarked;

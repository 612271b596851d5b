/** Actions on a whole lab, each an idempotent sequence of steps. */
@NullMarked
package turtlelab.labctl.lab.action;

import org.jspecify.annotations.NullMarked;

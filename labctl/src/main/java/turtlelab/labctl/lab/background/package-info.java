/** How labctl starts a part of itself in the background. */
@NullMarked
package turtlelab.labctl.lab.background;

import org.jspecify.annotations.NullMarked;

/** What the picture of a lab shows, and what its buttons do. */
@NullMarked
package turtlelab.labctl.view;

import org.jspecify.annotations.NullMarked;

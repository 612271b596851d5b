/** What the classroom features share; lessons, incidents and the view are below. */
@NullMarked
package turtlelab.labctl.teach;

import org.jspecify.annotations.NullMarked;

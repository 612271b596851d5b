/** How each incident is brought about, recognized and repaired on real nodes. */
@NullMarked
package turtlelab.labctl.incident.plot;

import org.jspecify.annotations.NullMarked;

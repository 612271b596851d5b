/** The client affected by an incident: a shop whose canary records every acknowledged write. */
@NullMarked
package turtlelab.classroom.incident.canary;

import org.jspecify.annotations.NullMarked;

/** Scenarios that set up, detect and repair each incident on real nodes. */
@NullMarked
package turtlelab.labctl.teach.incident.scenario;

import org.jspecify.annotations.NullMarked;

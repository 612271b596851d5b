/** Incidents as a participant reads them: the pager's messages, the points, and the report. */
@NullMarked
package turtlelab.classroom.incident;

import org.jspecify.annotations.NullMarked;

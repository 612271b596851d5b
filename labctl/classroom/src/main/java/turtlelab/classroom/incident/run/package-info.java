/** The lifecycle of an incident in a lab: setup, repair check and closing. */
@NullMarked
package turtlelab.classroom.incident.run;

import org.jspecify.annotations.NullMarked;

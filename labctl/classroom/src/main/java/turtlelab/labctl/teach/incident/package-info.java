/** The lifecycle of an incident in a lab: setup, repair check and closing. */
@NullMarked
package turtlelab.labctl.teach.incident;

import org.jspecify.annotations.NullMarked;

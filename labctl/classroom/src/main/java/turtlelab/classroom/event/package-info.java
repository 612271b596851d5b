/** The events that cluster observers publish and views consume. */
@NullMarked
package turtlelab.classroom.event;

import org.jspecify.annotations.NullMarked;

/** The last minutes of events, and how readers follow them. */
@NullMarked
package turtlelab.classroom.journal;

import org.jspecify.annotations.NullMarked;

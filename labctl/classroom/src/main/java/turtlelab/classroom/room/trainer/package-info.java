/** The server on the trainer's machine, for participants, the page and the terminal. */
@NullMarked
package turtlelab.classroom.room.trainer;

import org.jspecify.annotations.NullMarked;

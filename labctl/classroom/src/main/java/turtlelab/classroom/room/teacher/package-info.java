/** The server on the trainer's machine, for learners, the page and the terminal. */
@NullMarked
package turtlelab.classroom.room.teacher;

import org.jspecify.annotations.NullMarked;

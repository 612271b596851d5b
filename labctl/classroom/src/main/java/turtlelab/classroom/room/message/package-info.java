/** The messages between learners and their teacher, with their limits. */
@NullMarked
package turtlelab.classroom.room.message;

import org.jspecify.annotations.NullMarked;

/** The learner's side of a room: it calls the trainer, and opens no port. */
@NullMarked
package turtlelab.classroom.room.learner;

import org.jspecify.annotations.NullMarked;

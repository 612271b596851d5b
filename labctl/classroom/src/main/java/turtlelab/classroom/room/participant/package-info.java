/** The participant's side of a room: it calls the trainer, and opens no port. */
@NullMarked
package turtlelab.classroom.room.participant;

import org.jspecify.annotations.NullMarked;

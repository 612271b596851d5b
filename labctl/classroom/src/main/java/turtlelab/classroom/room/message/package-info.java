/** The messages between participants and their trainer, with their limits. */
@NullMarked
package turtlelab.classroom.room.message;

import org.jspecify.annotations.NullMarked;

/** The trainer's list of seats: who is where, who is stuck, and what is kept of it. */
@NullMarked
package turtlelab.classroom.room.roster;

import org.jspecify.annotations.NullMarked;

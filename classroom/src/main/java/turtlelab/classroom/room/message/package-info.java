/** All that learners and their teacher tell each other, with its limits. */
@NullMarked
package turtlelab.classroom.room.message;

import org.jspecify.annotations.NullMarked;

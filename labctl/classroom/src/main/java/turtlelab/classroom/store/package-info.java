/** The stored progress of lessons and incidents, and the files of the built-in ones. */
@NullMarked
package turtlelab.classroom.store;

import org.jspecify.annotations.NullMarked;

/** The rules of the house. */
@NullMarked
package turtlelab.classroom.house;

import org.jspecify.annotations.NullMarked;

/** The seats of a hosted class: each has a lab, a view and a command box in one server. */
@NullMarked
package turtlelab.classroom.seat;

import org.jspecify.annotations.NullMarked;

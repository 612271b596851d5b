/** The actions that users can run on a lab from the live view. */
@NullMarked
package turtlelab.classroom.action;

import org.jspecify.annotations.NullMarked;

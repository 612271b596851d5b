/** What people can do to a lab from its picture. */
@NullMarked
package turtlelab.classroom.hand;

import org.jspecify.annotations.NullMarked;

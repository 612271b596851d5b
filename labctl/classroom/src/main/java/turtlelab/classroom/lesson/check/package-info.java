/** Conditions over a cluster's state and history. This package does no I/O. */
@NullMarked
package turtlelab.classroom.lesson.check;

import org.jspecify.annotations.NullMarked;

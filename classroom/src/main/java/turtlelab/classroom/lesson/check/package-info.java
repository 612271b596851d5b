/** Conditions over what a cluster is and what has happened to it; nothing here asks anybody. */
@NullMarked
package turtlelab.classroom.lesson.check;

import org.jspecify.annotations.NullMarked;

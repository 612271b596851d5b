/** What a lesson is: a start state, and steps with text, checks, hints and a solution. */
@NullMarked
package turtlelab.classroom.lesson;

import org.jspecify.annotations.NullMarked;

/** The decisions of a lesson as pure functions: progress, verdicts, moves and undo. */
@NullMarked
package turtlelab.classroom.lesson.engine;

import org.jspecify.annotations.NullMarked;

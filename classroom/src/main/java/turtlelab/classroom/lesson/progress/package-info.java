/** How far a learner has come, and the file that remembers it. */
@NullMarked
package turtlelab.classroom.lesson.progress;

import org.jspecify.annotations.NullMarked;

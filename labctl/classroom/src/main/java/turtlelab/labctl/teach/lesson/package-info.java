/** Lessons in a lab: start states, cluster observation and the learner's progress. */
@NullMarked
package turtlelab.labctl.teach.lesson;

import org.jspecify.annotations.NullMarked;

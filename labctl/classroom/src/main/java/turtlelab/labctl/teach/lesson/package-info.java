/** Lessons in a lab: start states, cluster observation and the participant's progress. */
@NullMarked
package turtlelab.labctl.teach.lesson;

import org.jspecify.annotations.NullMarked;

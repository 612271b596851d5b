/** Lessons in a lab: their start states, what is seen of the cluster, where a learner is. */
@NullMarked
package turtlelab.labctl.lesson;

import org.jspecify.annotations.NullMarked;

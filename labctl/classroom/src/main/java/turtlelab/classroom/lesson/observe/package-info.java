/** The observation of a lesson's lab: its state, its facts and the requests in its nodes' logs. */
@NullMarked
package turtlelab.classroom.lesson.observe;

import org.jspecify.annotations.NullMarked;

/** What is seen of a cluster: the words between those who look and those who draw. */
@NullMarked
package turtlelab.classroom.event;

import org.jspecify.annotations.NullMarked;

/** What events add up to, and the words for it. No clock, network or chance. */
@NullMarked
package turtlelab.classroom.picture;

import org.jspecify.annotations.NullMarked;

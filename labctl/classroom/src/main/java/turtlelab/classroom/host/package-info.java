/** The site on which the participants of a hosted class join, and use their seats. */
@NullMarked
package turtlelab.classroom.host;

import org.jspecify.annotations.NullMarked;

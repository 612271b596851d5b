/** Architecture tests. */
@NullMarked
package turtlelab.classroom.architecture;

import org.jspecify.annotations.NullMarked;

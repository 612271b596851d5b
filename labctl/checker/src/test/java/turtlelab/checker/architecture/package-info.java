/** Architecture tests. */
@NullMarked
package turtlelab.checker.architecture;

import org.jspecify.annotations.NullMarked;

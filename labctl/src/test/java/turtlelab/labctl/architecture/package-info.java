/** Architecture tests: the allowed dependencies between labctl's packages. */
@NullMarked
package turtlelab.labctl.architecture;

import org.jspecify.annotations.NullMarked;

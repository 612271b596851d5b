/** The architecture rules of this module. */
@NullMarked
package turtlelab.drivers.architecture;

import org.jspecify.annotations.NullMarked;

/** Architecture tests of this module, and the support code that those of all modules share. */
@NullMarked
package turtlelab.common.architecture;

import org.jspecify.annotations.NullMarked;

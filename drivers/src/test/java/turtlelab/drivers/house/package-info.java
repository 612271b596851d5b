/**
 * The architecture rules of this module.
 */
@NullMarked
package turtlelab.drivers.house;

import org.jspecify.annotations.NullMarked;

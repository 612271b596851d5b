/**
 * Architecture tests.
 */
@NullMarked
package turtlelab.ctl.house;

import org.jspecify.annotations.NullMarked;

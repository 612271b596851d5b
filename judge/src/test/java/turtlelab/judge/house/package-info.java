/**
 * Architecture tests.
 */
@NullMarked
package turtlelab.judge.house;

import org.jspecify.annotations.NullMarked;

/** History checking, with one checker per guarantee. No clock, network or randomness. */
@NullMarked
package turtlelab.checker.check;

import org.jspecify.annotations.NullMarked;

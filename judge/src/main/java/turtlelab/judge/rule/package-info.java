/**
 * History checking, with one checker per guarantee. No clock, network or randomness.
 */
@NullMarked
package turtlelab.judge.rule;

import org.jspecify.annotations.NullMarked;

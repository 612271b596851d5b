/**
 * Synthetic histories.
 */
@NullMarked
package turtlelab.judge.stage;

import org.jspecify.annotations.NullMarked;

/**
 * Text output: atomic file writes, and sanitizing for terminals.
 */
@NullMarked
package turtlelab.join.text;

import org.jspecify.annotations.NullMarked;

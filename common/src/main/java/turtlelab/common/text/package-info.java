/** Text output: atomic file writes, and sanitizing for terminals. */
@NullMarked
package turtlelab.common.text;

import org.jspecify.annotations.NullMarked;

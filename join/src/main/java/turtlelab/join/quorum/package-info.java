/**
 * Quorum arithmetic, and the guard that checks every membership change.
 */
@NullMarked
package turtlelab.join.quorum;

import org.jspecify.annotations.NullMarked;

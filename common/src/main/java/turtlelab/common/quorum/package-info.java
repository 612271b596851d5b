/** Quorum arithmetic, and the guard that checks every membership change. */
@NullMarked
package turtlelab.common.quorum;

import org.jspecify.annotations.NullMarked;

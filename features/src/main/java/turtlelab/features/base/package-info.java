/** Timeouts, waiting and skipping in scenarios. */
@NullMarked
package turtlelab.features.base;

import org.jspecify.annotations.NullMarked;

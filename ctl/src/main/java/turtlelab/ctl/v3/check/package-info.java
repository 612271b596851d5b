/**
 * The load tests {@code check perf} and {@code check datascale}.
 */
@NullMarked
package turtlelab.ctl.v3.check;

import org.jspecify.annotations.NullMarked;

/** The load tests {@code check perf} and {@code check datascale}. */
@NullMarked
package turtlelab.etcdctl.v3.check;

import org.jspecify.annotations.NullMarked;

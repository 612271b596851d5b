/** Safe joining of a cluster that may be bootstrapping, running, full or degraded. */
@NullMarked
package turtlelab.common.membership.join;

import org.jspecify.annotations.NullMarked;

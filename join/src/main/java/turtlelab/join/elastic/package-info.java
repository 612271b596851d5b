/**
 * Safe joining of a cluster that may be bootstrapping, running, full or degraded.
 */
@NullMarked
package turtlelab.join.elastic;

import org.jspecify.annotations.NullMarked;

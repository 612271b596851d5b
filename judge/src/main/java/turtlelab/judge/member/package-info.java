/**
 * The recorder's only client of a cluster, and anomaly injection.
 */
@NullMarked
package turtlelab.judge.member;

import org.jspecify.annotations.NullMarked;

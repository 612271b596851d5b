/** The recorder's only client of a cluster, and anomaly injection. */
@NullMarked
package turtlelab.checker.client;

import org.jspecify.annotations.NullMarked;

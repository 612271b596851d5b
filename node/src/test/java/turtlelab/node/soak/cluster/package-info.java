/** A long-running cluster of real processes, and dumps of each member's local data. */
@NullMarked
package turtlelab.node.soak.cluster;

import org.jspecify.annotations.NullMarked;

/** Robustness tests of full clusters whose members are killed, paused or partitioned. */
@NullMarked
package turtlelab.node.app.robustness;

import org.jspecify.annotations.NullMarked;

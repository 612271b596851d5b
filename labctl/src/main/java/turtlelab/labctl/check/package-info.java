/** Runs workloads and faults against a lab or any cluster, for the consistency checker. */
@NullMarked
package turtlelab.labctl.check;

import org.jspecify.annotations.NullMarked;

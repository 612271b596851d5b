/** The decoding and recording of what named clients send to the cluster, and what they receive. */
@NullMarked
package turtlelab.labctl.fault.traffic;

import org.jspecify.annotations.NullMarked;

/** The lab's control protocol: a node's disk and clock faults, and the socket that carries them. */
@NullMarked
package turtlelab.common.labcontrol;

import org.jspecify.annotations.NullMarked;

/** The driver for docker and podman containers, each with its own address and data directory. */
@NullMarked
package turtlelab.drivers.docker;

import org.jspecify.annotations.NullMarked;

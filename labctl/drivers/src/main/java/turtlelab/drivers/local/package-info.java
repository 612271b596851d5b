/** The driver for local processes, and the process management that other drivers share. */
@NullMarked
package turtlelab.drivers.local;

import org.jspecify.annotations.NullMarked;

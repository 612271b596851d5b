/** Preflight checks for a lab: addresses and ports, memory, disk and leftover data. */
@NullMarked
package turtlelab.labctl.lab.preflight;

import org.jspecify.annotations.NullMarked;

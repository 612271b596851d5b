/**
 * Preflight checks for a lab: addresses and ports, memory, disk and leftover data.
 */
@NullMarked
package turtlelab.labctl.lab.room;

import org.jspecify.annotations.NullMarked;

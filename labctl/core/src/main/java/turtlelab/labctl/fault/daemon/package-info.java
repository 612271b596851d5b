/**
 * The lab's background daemon: it relays links, applies faults, and heals them when they expire.
 */
@NullMarked
package turtlelab.labctl.fault.daemon;

import org.jspecify.annotations.NullMarked;

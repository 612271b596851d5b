/** Passes TCP connections on, each direction in its own weather, and shows or holds messages. */
@NullMarked
package turtlelab.labctl.relay;

import org.jspecify.annotations.NullMarked;

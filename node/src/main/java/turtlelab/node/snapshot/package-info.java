/** Snapshot files: the state as it goes to a client, and whatever may be restored. */
@NullMarked
package turtlelab.node.snapshot;

import org.jspecify.annotations.NullMarked;

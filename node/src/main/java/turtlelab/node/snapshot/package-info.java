/** Snapshot files: export to clients, and reading for restore. */
@NullMarked
package turtlelab.node.snapshot;

import org.jspecify.annotations.NullMarked;

/** {@code turtled snapshot}: inspects a snapshot file, or restores a data dir from it. */
@NullMarked
package turtlelab.node.app.snapshot;

import org.jspecify.annotations.NullMarked;

/** Checksums by which members find out whether they hold the same data. */
@NullMarked
package turtlelab.node.state.corruption;

import org.jspecify.annotations.NullMarked;

/**
 * The link between consensus and state: proposing, applying and completing commands, and ReadIndex.
 */
@NullMarked
package turtlelab.node.replica;

import org.jspecify.annotations.NullMarked;

/**
 * The in-memory index from keys to their revisions.
 */
@NullMarked
package turtlelab.node.state.kv.index;

import org.jspecify.annotations.NullMarked;

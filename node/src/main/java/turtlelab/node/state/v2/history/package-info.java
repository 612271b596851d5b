/**
 * The newest events of the v2 tree, for watches that start at a past index.
 */
@NullMarked
package turtlelab.node.state.v2.history;

import org.jspecify.annotations.NullMarked;

/** The v2 tree: immutable nodes, path operations and persistence. */
@NullMarked
package turtlelab.node.state.v2.tree;

import org.jspecify.annotations.NullMarked;

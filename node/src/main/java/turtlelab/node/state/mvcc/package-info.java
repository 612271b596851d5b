/** The v3 MVCC store: multiple versions of each key, by revision. */
@NullMarked
package turtlelab.node.state.mvcc;

import org.jspecify.annotations.NullMarked;

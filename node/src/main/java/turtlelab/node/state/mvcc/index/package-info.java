/** The in-memory index from keys to their revisions. */
@NullMarked
package turtlelab.node.state.mvcc.index;

import org.jspecify.annotations.NullMarked;

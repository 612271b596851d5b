/**
 * Raft: a pure core, its messages and types, and the engine that drives it. Independent of keys.
 */
@NullMarked
package turtlelab.node.consensus;

import org.jspecify.annotations.NullMarked;

/** The deterministic Raft core: inputs in, decisions out, with no clock, thread or I/O. */
@NullMarked
package turtlelab.node.consensus.raft;

import org.jspecify.annotations.NullMarked;

/** Unit tests and scripted interaction tests of the Raft core. */
@NullMarked
package turtlelab.node.consensus.raft;

import org.jspecify.annotations.NullMarked;

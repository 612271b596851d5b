/** Lab support in the node: disk and clock fault injection, slow motion and Raft inspection. */
@NullMarked
package turtlelab.node.labcontrol;

import org.jspecify.annotations.NullMarked;

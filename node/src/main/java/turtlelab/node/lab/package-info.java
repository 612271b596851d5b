/**
 * Lab support in the node: disk and clock fault injection, slow motion and Raft inspection.
 */
@NullMarked
package turtlelab.node.lab;

import org.jspecify.annotations.NullMarked;

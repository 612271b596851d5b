/** Deliberately broken nodes, each of which the simulator must detect. */
@NullMarked
package turtlelab.node.sim.bugs;

import org.jspecify.annotations.NullMarked;

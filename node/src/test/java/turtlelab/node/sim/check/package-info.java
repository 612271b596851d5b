/** The simulator's invariant checks, virtual clock and trace. */
@NullMarked
package turtlelab.node.sim.check;

import org.jspecify.annotations.NullMarked;

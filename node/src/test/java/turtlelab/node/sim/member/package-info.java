/**
 * Full members in the simulator: the real replica, state and storage on a simulated disk, with
 * simulated background workers and clients of every kind.
 */
@NullMarked
package turtlelab.node.sim.member;

import org.jspecify.annotations.NullMarked;

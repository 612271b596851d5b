/** Background workers and tasks, on real threads or on a simulation's single thread. */
@NullMarked
package turtlelab.node.base.concurrent;

import org.jspecify.annotations.NullMarked;

/** {@code labctl}: creates a lab of nodes, injects and heals faults, and explains what happens. */
@NullMarked
package turtlelab.labctl;

import org.jspecify.annotations.NullMarked;

/** Memory budgets for client requests and responses, reserved before allocation. */
@NullMarked
package turtlelab.node.listener.admission;

import org.jspecify.annotations.NullMarked;

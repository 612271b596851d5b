/**
 * Memory budgets for client requests and responses, reserved before allocation.
 */
@NullMarked
package turtlelab.node.front.room;

import org.jspecify.annotations.NullMarked;

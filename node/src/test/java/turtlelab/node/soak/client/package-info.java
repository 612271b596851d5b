/** Clients that write continuously and record the responses. */
@NullMarked
package turtlelab.node.soak.client;

import org.jspecify.annotations.NullMarked;

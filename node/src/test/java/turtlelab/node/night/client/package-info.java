/**
 * Clients that write continuously and record the responses.
 */
@NullMarked
package turtlelab.node.night.client;

import org.jspecify.annotations.NullMarked;

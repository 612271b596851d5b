/**
 * The WebSocket transport of the JSON gateway.
 */
@NullMarked
package turtlelab.node.http.gateway.socket;

import org.jspecify.annotations.NullMarked;

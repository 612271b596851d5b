/** The WebSocket transport of the JSON gateway. */
@NullMarked
package turtlelab.node.http.gateway.websocket;

import org.jspecify.annotations.NullMarked;

/** Clients of one node's public HTTP API. */
@NullMarked
package turtlelab.labctl.client;

import org.jspecify.annotations.NullMarked;

/** The HTTP routes of the peer port (member list, promotion, health) and their clients. */
@NullMarked
package turtlelab.node.transport.http;

import org.jspecify.annotations.NullMarked;

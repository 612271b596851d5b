/** TLS on a node's ports, and accepted connections with or without it. */
@NullMarked
package turtlelab.node.tls;

import org.jspecify.annotations.NullMarked;

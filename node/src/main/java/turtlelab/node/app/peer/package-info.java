/** What the peer port answers without its HTTP server, which takes long to start. */
@NullMarked
package turtlelab.node.app.peer;

import org.jspecify.annotations.NullMarked;

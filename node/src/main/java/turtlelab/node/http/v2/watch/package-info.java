/** Watches of the v2 tree: registration, matching and event delivery. */
@NullMarked
package turtlelab.node.http.v2.watch;

import org.jspecify.annotations.NullMarked;

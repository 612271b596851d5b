/** A seeded search for legal requests that exhaust the memory of a node. */
@NullMarked
package turtlelab.node.stress.search;

import org.jspecify.annotations.NullMarked;

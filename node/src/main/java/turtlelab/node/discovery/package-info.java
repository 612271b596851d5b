/** Cluster bootstrap: the initial members, the data dir and the decision on how a node starts. */
@NullMarked
package turtlelab.node.discovery;

import org.jspecify.annotations.NullMarked;

/**
 * Random sequences of requests for a node and a real etcd, and the shortest that tells them apart.
 */
@NullMarked
package turtlelab.node.differential.random;

import org.jspecify.annotations.NullMarked;

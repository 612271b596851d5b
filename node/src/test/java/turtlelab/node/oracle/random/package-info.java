/**
 * Random sequences of requests for a node and a real etcd, and the shortest that tells them apart.
 */
@NullMarked
package turtlelab.node.oracle.random;

import org.jspecify.annotations.NullMarked;

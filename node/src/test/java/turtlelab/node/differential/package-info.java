/** Differential tests: the same requests against real etcd and a turtled node. */
@NullMarked
package turtlelab.node.differential;

import org.jspecify.annotations.NullMarked;

/** Calls of etcd that jetcd's library does not know yet, with their messages. */
@NullMarked
package turtlelab.node.grpc.newer;

import org.jspecify.annotations.NullMarked;

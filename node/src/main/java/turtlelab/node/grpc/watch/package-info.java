/** etcd's Watch service: maps its messages to and from watch streams, encoding each event once. */
@NullMarked
package turtlelab.node.grpc.watch;

import org.jspecify.annotations.NullMarked;

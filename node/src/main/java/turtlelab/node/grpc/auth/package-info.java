/** etcd's Auth service, and the authentication of all calls. */
@NullMarked
package turtlelab.node.grpc.auth;

import org.jspecify.annotations.NullMarked;

/** gRPC channels to members. */
@NullMarked
package turtlelab.common.client.grpc;

import org.jspecify.annotations.NullMarked;

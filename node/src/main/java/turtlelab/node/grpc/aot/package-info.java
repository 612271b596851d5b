/** A gRPC client that is used only for the AOT training run. */
@NullMarked
package turtlelab.node.grpc.aot;

import org.jspecify.annotations.NullMarked;

/**
 * A gRPC client that is used only for the AOT training run.
 */
@NullMarked
package turtlelab.node.grpc.practice;

import org.jspecify.annotations.NullMarked;

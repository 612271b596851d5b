/** Streaming calls, independent of their transport (gRPC, chunked JSON or WebSocket). */
@NullMarked
package turtlelab.node.grpc.stream;

import org.jspecify.annotations.NullMarked;

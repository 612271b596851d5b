/** The v3 API over gRPC: maps etcd's requests to commands and reads, and results to responses. */
@NullMarked
package turtlelab.node.grpc;

import org.jspecify.annotations.NullMarked;

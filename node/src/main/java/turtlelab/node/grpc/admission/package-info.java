/** Admission control for HTTP/2 requests: memory is reserved by declared length, before reading. */
@NullMarked
package turtlelab.node.grpc.admission;

import org.jspecify.annotations.NullMarked;

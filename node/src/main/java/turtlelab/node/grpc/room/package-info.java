/**
 * The memory budget shared by all responses.
 */
@NullMarked
package turtlelab.node.grpc.room;

import org.jspecify.annotations.NullMarked;

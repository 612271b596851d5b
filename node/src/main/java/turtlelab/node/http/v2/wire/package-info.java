/**
 * The v2 wire format: Go's forms, escapes, JSON and durations, and etcd's exact response headers.
 */
@NullMarked
package turtlelab.node.http.v2.wire;

import org.jspecify.annotations.NullMarked;

/**
 * Conversion between the state and the buckets of etcd's database; see {@code
 * docs/internals/file-formats.md}.
 */
@NullMarked
package turtlelab.node.snapshot.etcd;

import org.jspecify.annotations.NullMarked;

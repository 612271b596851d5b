/**
 * Conversion between the state and the buckets of etcd's database; see {@code
 * docs/internals/snapshot-file.md}.
 */
@NullMarked
package turtlelab.node.snapshot.etcd;

import org.jspecify.annotations.NullMarked;

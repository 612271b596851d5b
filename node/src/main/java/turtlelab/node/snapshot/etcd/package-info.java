/**
 * The state in the buckets of etcd's database, both ways; {@code docs/snapshot-file.md} has them.
 */
@NullMarked
package turtlelab.node.snapshot.etcd;

import org.jspecify.annotations.NullMarked;

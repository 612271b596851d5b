/** Maintenance of a member's local state: hashes, snapshots, defragmentation, quota. */
@NullMarked
package turtlelab.node.replica.maintenance;

import org.jspecify.annotations.NullMarked;

/**
 * Maintenance of a member's local state: hashes, snapshots, defragmentation, quota.
 */
@NullMarked
package turtlelab.node.replica.upkeep;

import org.jspecify.annotations.NullMarked;

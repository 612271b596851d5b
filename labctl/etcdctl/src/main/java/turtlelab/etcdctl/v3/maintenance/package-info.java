/** The maintenance commands: compaction, alarms, defragmentation, hashes, snapshots. */
@NullMarked
package turtlelab.etcdctl.v3.maintenance;

import org.jspecify.annotations.NullMarked;

/**
 * Corruption detection: compares the members' hashes, identifies corrupt members and raises alarms.
 */
@NullMarked
package turtlelab.node.maintenance.corruption;

import org.jspecify.annotations.NullMarked;

/**
 * Leases and v2 key expiry. The leader tracks the deadlines and proposes expiry through the log.
 */
@NullMarked
package turtlelab.node.lease;

import org.jspecify.annotations.NullMarked;

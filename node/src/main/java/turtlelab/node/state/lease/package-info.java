/** Leases as replicated state: ids, TTLs and attached keys. */
@NullMarked
package turtlelab.node.state.lease;

import org.jspecify.annotations.NullMarked;

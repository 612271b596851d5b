/**
 * Statistics of AppendEntries traffic: counts, rates and acknowledgement latency.
 */
@NullMarked
package turtlelab.node.peer.traffic;

import org.jspecify.annotations.NullMarked;

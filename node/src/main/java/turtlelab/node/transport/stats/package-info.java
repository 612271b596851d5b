/** Statistics of AppendEntries traffic: counts, rates and acknowledgement latency. */
@NullMarked
package turtlelab.node.transport.stats;

import org.jspecify.annotations.NullMarked;

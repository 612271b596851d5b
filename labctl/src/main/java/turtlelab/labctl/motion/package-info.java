/** What only the nodes and the relay know of a running lab, and the pace of its time. */
@NullMarked
package turtlelab.labctl.motion;

import org.jspecify.annotations.NullMarked;

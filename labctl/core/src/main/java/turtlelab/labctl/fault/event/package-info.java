/** The one source of a running lab's events, for the view, the steps, {@code check} and fault scripts. */
@NullMarked
package turtlelab.labctl.fault.event;

import org.jspecify.annotations.NullMarked;

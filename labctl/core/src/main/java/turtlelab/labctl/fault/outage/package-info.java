/** The outages of a named client: what each needs, and the wait until the client has met it. */
@NullMarked
package turtlelab.labctl.fault.outage;

import org.jspecify.annotations.NullMarked;

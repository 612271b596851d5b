/** The client that suffers an incident: a shop whose canary knows what was acknowledged. */
@NullMarked
package turtlelab.labctl.incident.shop;

import org.jspecify.annotations.NullMarked;

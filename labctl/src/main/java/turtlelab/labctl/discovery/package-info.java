/** A discovery service for the lab, used by both etcd and turtled, and its client. */
@NullMarked
package turtlelab.labctl.discovery;

import org.jspecify.annotations.NullMarked;

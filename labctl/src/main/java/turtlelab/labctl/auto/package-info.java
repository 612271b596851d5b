/** A client for automatic clusters, and a local demo. */
@NullMarked
package turtlelab.labctl.auto;

import org.jspecify.annotations.NullMarked;

/** Predictions of how a change or a failure would affect a cluster's quorum. */
@NullMarked
package turtlelab.labctl.quorum;

import org.jspecify.annotations.NullMarked;

/**
 * Hands Java's work on the curve P-256 to Bouncy Castle, with which a young process shakes hands
 * sooner (docs/decisions/0007-bouncy-castle-for-p-256.md). No arithmetic is done here.
 */
@NullMarked
package turtlelab.join.tls.curve;

import org.jspecify.annotations.NullMarked;

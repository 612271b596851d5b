/**
 * Deterministic simulation of automatic clustering, with host crashes, leases and elections. A run
 * depends only on its seed.
 */
@NullMarked
package turtlelab.common.membership.auto.sim;

import org.jspecify.annotations.NullMarked;

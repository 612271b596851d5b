/**
 * DNS records of lab nodes: publishing them, waiting for them and checking them against the
 * membership.
 */
@NullMarked
package turtlelab.labctl.dns;

import org.jspecify.annotations.NullMarked;

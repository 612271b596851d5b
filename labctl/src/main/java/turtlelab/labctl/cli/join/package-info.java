/**
 * Membership commands: quorum arithmetic, and joining a cluster.
 */
@NullMarked
package turtlelab.labctl.cli.join;

import org.jspecify.annotations.NullMarked;

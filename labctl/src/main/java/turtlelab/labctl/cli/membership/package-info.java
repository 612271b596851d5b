/** Membership commands: quorum arithmetic, and joining a cluster. */
@NullMarked
package turtlelab.labctl.cli.membership;

import org.jspecify.annotations.NullMarked;

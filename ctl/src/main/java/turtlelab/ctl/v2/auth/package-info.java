/**
 * The v2 user, role and auth commands.
 */
@NullMarked
package turtlelab.ctl.v2.auth;

import org.jspecify.annotations.NullMarked;

/** The v2 user, role and auth commands. */
@NullMarked
package turtlelab.etcdctl.v2.auth;

import org.jspecify.annotations.NullMarked;

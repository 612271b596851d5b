/** The {@code /v2/auth} routes: users, roles, and enabling auth. */
@NullMarked
package turtlelab.node.http.v2.auth;

import org.jspecify.annotations.NullMarked;

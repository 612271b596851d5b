/**
 * Users and roles of the v3 API, and their authorization by {@link
 * turtlelab.node.state.auth.Authorizer}.
 */
@NullMarked
package turtlelab.node.state.auth;

import org.jspecify.annotations.NullMarked;

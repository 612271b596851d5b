/**
 * Users and roles of the v3 API, and their authorization by {@link turtlelab.node.state.auth.Rights}.
 */
@NullMarked
package turtlelab.node.state.auth;

import org.jspecify.annotations.NullMarked;

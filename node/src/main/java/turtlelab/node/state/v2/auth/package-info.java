/** Replicated users, roles and permissions of the v2 API. */
@NullMarked
package turtlelab.node.state.v2.auth;

import org.jspecify.annotations.NullMarked;

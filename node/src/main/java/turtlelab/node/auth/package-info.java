/** Authentication by passwords and tokens, and authorization for the v2 API. */
@NullMarked
package turtlelab.node.auth;

import org.jspecify.annotations.NullMarked;

/** The {@code /v2/keys} API: translates parameters to commands and results to responses. */
@NullMarked
package turtlelab.node.http.v2.keys;

import org.jspecify.annotations.NullMarked;

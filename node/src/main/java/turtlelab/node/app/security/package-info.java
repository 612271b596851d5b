/** The TLS and token flags, and the loading of their files at startup. */
@NullMarked
package turtlelab.node.app.security;

import org.jspecify.annotations.NullMarked;

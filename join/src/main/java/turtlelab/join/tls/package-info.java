/**
 * Reading, issuing and verifying certificates and keys, and TLS configuration.
 */
@NullMarked
package turtlelab.join.tls;

import org.jspecify.annotations.NullMarked;

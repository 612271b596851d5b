/** Reading, issuing and verifying certificates and keys, and TLS configuration. */
@NullMarked
package turtlelab.common.tls;

import org.jspecify.annotations.NullMarked;

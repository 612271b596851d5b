/** DNS providers that labctl publishes records to: RFC 2136 name servers and cloud APIs. */
@NullMarked
package turtlelab.labctl.dns.provider;

import org.jspecify.annotations.NullMarked;

/** An authoritative name server for one lab domain, with fault injection. */
@NullMarked
package turtlelab.labctl.dns.server;

import org.jspecify.annotations.NullMarked;

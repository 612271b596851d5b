/** Discovery of initial members and client endpoints through DNS SRV records. */
@NullMarked
package turtlelab.common.discovery.dns;

import org.jspecify.annotations.NullMarked;

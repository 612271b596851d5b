/** The v3 commands that work with leases: {@code lease}, {@code lock}, {@code elect}. */
@NullMarked
package turtlelab.etcdctl.v3.lease;

import org.jspecify.annotations.NullMarked;

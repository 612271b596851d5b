/** Code shared by drivers whose machines have the daemon installed: OpenSSH and systemd. */
@NullMarked
package turtlelab.drivers.machine;

import org.jspecify.annotations.NullMarked;

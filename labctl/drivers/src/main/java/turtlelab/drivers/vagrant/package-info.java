/** The driver for virtual machines created by Vagrant, reached over OpenSSH. */
@NullMarked
package turtlelab.drivers.vagrant;

import org.jspecify.annotations.NullMarked;

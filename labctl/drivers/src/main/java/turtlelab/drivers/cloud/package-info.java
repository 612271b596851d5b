/** The driver for instances of an EC2-compatible cloud, reached over OpenSSH. */
@NullMarked
package turtlelab.drivers.cloud;

import org.jspecify.annotations.NullMarked;

/** The driver for processes in network namespaces of this host, each with its own address. */
@NullMarked
package turtlelab.drivers.netns;

import org.jspecify.annotations.NullMarked;

/** The driver interface: create a node, start its daemon and run commands on its machine. */
@NullMarked
package turtlelab.drivers.api;

import org.jspecify.annotations.NullMarked;

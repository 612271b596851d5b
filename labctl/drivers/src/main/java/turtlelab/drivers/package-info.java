/** Lookup by name of the drivers, which determine where a lab's nodes run. */
@NullMarked
package turtlelab.drivers;

import org.jspecify.annotations.NullMarked;

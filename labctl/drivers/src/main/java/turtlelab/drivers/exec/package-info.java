/** Command execution on a lab's machines, and the exceptions that report failures. */
@NullMarked
package turtlelab.drivers.exec;

import org.jspecify.annotations.NullMarked;

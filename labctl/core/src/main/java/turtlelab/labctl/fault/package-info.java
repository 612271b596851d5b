/** Injection and healing of faults on a lab's nodes. */
@NullMarked
package turtlelab.labctl.fault;

import org.jspecify.annotations.NullMarked;

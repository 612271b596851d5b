/** Status probes of a lab's nodes and their results. */
@NullMarked
package turtlelab.labctl.lab.status;

import org.jspecify.annotations.NullMarked;

/**
 * Status probes of a lab's nodes and their results.
 */
@NullMarked
package turtlelab.labctl.lab.look;

import org.jspecify.annotations.NullMarked;

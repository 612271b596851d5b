/** What faults do, once, to processes, files and the cluster. */
@NullMarked
package turtlelab.labctl.fault.action;

import org.jspecify.annotations.NullMarked;

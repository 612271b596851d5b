/** The table of etcd's flags, for turtled's command line and a lab's settings. */
@NullMarked
package turtlelab.common.flags;

import org.jspecify.annotations.NullMarked;

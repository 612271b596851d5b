/** Signal handling and child processes. */
@NullMarked
package turtlelab.etcdctl.process;

import org.jspecify.annotations.NullMarked;

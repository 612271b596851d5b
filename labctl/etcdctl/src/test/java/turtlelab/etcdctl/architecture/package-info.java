/** Architecture tests. */
@NullMarked
package turtlelab.etcdctl.architecture;

import org.jspecify.annotations.NullMarked;

/** The context of an etcdctl command, for both APIs. */
@NullMarked
package turtlelab.etcdctl.context;

import org.jspecify.annotations.NullMarked;

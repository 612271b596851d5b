/** A v2 command's invocation and its cluster client. */
@NullMarked
package turtlelab.etcdctl.v2.client;

import org.jspecify.annotations.NullMarked;

/** The client's side of etcd's discovery service, version 2. */
@NullMarked
package turtlelab.common.discovery;

import org.jspecify.annotations.NullMarked;

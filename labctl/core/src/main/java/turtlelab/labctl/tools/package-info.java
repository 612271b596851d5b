/** Releases of etcd and Kubernetes in the user's cache. */
@NullMarked
package turtlelab.labctl.tools;

import org.jspecify.annotations.NullMarked;

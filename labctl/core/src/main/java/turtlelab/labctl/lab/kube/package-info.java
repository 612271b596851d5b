/** A Kubernetes control plane on a lab. */
@NullMarked
package turtlelab.labctl.lab.kube;

import org.jspecify.annotations.NullMarked;

/** {@code labctl kube}. */
@NullMarked
package turtlelab.labctl.cli.kube;

import org.jspecify.annotations.NullMarked;

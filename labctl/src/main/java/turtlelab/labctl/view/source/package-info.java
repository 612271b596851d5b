/** Those who look at a lab for its picture. None of them makes the cluster send or write. */
@NullMarked
package turtlelab.labctl.view.source;

import org.jspecify.annotations.NullMarked;

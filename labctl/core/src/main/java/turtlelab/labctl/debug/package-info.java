/** The output of {@code --debug} and the log of a server, both without secrets. */
@NullMarked
package turtlelab.labctl.debug;

import org.jspecify.annotations.NullMarked;

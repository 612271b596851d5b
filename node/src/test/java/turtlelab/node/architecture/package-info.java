/** Tests of the architecture and of conventions that the formatter cannot check. */
@NullMarked
package turtlelab.node.architecture;

import org.jspecify.annotations.NullMarked;

/** Tests of the dependencies between the node's packages. */
@NullMarked
package turtlelab.node.architecture;

import org.jspecify.annotations.NullMarked;

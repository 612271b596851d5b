/** When Java may optimize a node: it costs a young one more than it gives. */
@NullMarked
package turtlelab.node.app.compiler;

import org.jspecify.annotations.NullMarked;

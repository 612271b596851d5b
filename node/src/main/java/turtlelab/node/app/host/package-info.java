/** The process of an auto-cluster host, and the embedded nodes that it runs. */
@NullMarked
package turtlelab.node.app.host;

import org.jspecify.annotations.NullMarked;

/** etcd's flags: their names, values and sources. Independent of the rest of the node. */
@NullMarked
package turtlelab.node.app.flags;

import org.jspecify.annotations.NullMarked;

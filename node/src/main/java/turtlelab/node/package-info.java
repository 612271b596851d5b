/** {@code turtled}: a strongly consistent key-value node that is compatible with etcd's API. */
@NullMarked
package turtlelab.node;

import org.jspecify.annotations.NullMarked;

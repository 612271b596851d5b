/** Basic interfaces and value types for all packages: bytes, IDs, time. */
@NullMarked
package turtlelab.node.base;

import org.jspecify.annotations.NullMarked;

/**
 * The client side of the AOT training run, in its own process to keep its classes out of the cache.
 */
@NullMarked
package turtlelab.node.app.aot;

import org.jspecify.annotations.NullMarked;

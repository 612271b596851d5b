/**
 * A node's maintenance settings, and the background tasks that they enable.
 */
@NullMarked
package turtlelab.node.app.upkeep;

import org.jspecify.annotations.NullMarked;

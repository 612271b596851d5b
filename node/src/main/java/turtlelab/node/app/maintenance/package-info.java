/** A node's maintenance settings, and the background tasks that they enable. */
@NullMarked
package turtlelab.node.app.maintenance;

import org.jspecify.annotations.NullMarked;

/** The JSON log format. */
@NullMarked
package turtlelab.node.app.log;

import org.jspecify.annotations.NullMarked;

/** Startup and shutdown: parses flags, wires components by constructor, closes them in reverse. */
@NullMarked
package turtlelab.node.app;

import org.jspecify.annotations.NullMarked;

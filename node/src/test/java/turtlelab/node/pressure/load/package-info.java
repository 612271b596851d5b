/**
 * Concurrent client loads for stress tests, and the checks that follow them.
 */
@NullMarked
package turtlelab.node.pressure.load;

import org.jspecify.annotations.NullMarked;

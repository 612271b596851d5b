/** Stress tests with clients that request a lot or read slowly. */
@NullMarked
package turtlelab.node.stress;

import org.jspecify.annotations.NullMarked;

/**
 * Stress tests with clients that request a lot or read slowly.
 */
@NullMarked
package turtlelab.node.pressure;

import org.jspecify.annotations.NullMarked;

/**
 * The pure decision logic of automatic clustering: which volunteers become members, and when.
 */
@NullMarked
package turtlelab.join.auto;

import org.jspecify.annotations.NullMarked;

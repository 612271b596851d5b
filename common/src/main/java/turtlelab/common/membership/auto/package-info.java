/** The pure decision logic of automatic clustering: which volunteers become members, and when. */
@NullMarked
package turtlelab.common.membership.auto;

import org.jspecify.annotations.NullMarked;

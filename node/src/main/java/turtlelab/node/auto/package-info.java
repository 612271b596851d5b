/** The leader's side of automatic clustering: it nominates volunteers and removes members. */
@NullMarked
package turtlelab.node.auto;

import org.jspecify.annotations.NullMarked;

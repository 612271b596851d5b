/** The discovery flags, and the promotion of a node that has joined as a learner. */
@NullMarked
package turtlelab.node.app.join;

import org.jspecify.annotations.NullMarked;

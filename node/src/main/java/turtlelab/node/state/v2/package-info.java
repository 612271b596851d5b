/** The types of the v2 key space: commands, events, errors and views. Subpackages implement it. */
@NullMarked
package turtlelab.node.state.v2;

import org.jspecify.annotations.NullMarked;

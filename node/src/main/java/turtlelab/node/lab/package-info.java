/** How a lab spoils disk and clock of a node that it has started, slows it, and looks into it. */
@NullMarked
package turtlelab.node.lab;

import org.jspecify.annotations.NullMarked;

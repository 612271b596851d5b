/** The settings of a joining node, and their output formats for shells and service managers. */
@NullMarked
package turtlelab.labctl.join;

import org.jspecify.annotations.NullMarked;

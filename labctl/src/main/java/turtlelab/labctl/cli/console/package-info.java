/** The page's command box, and the policy that confines it to one lab. */
@NullMarked
package turtlelab.labctl.cli.console;

import org.jspecify.annotations.NullMarked;

/** Installation and removal of the labctl symlink and its shell completions. */
@NullMarked
package turtlelab.labctl.install;

import org.jspecify.annotations.NullMarked;

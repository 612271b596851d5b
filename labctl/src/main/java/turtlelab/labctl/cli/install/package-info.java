/** The commands that install labctl on the PATH, with shell completion. */
@NullMarked
package turtlelab.labctl.cli.install;

import org.jspecify.annotations.NullMarked;

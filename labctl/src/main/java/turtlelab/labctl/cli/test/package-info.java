/** The command {@code labctl test}, and its interface to the module {@code features}. */
@NullMarked
package turtlelab.labctl.cli.test;

import org.jspecify.annotations.NullMarked;

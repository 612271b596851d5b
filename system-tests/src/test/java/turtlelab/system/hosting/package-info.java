/** Tests of a class that one machine hosts. */
@NullMarked
package turtlelab.system.hosting;

import org.jspecify.annotations.NullMarked;

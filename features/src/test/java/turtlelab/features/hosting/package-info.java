/** Tests of a class that one machine hosts. */
@NullMarked
package turtlelab.features.hosting;

import org.jspecify.annotations.NullMarked;

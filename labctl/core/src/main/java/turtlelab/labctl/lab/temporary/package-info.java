/** Labs on free addresses and in temporary folders, for tests and measurements. */
@NullMarked
package turtlelab.labctl.lab.temporary;

import org.jspecify.annotations.NullMarked;

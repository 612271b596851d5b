/** The checks of a scenario's output on its timeline, and that timeline as a picture and as a script. */
@NullMarked
package turtlelab.features.timeline;

import org.jspecify.annotations.NullMarked;

/** The record of what happened in a scenario, the invariants over it, and its forms as text, picture and script. */
@NullMarked
package turtlelab.features.timeline;

import org.jspecify.annotations.NullMarked;

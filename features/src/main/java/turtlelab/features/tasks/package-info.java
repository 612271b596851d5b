/** Screenplay tasks: the actions that actors perform. */
@NullMarked
package turtlelab.features.tasks;

import org.jspecify.annotations.NullMarked;

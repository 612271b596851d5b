/**
 * Fixtures that create labs, heal them between scenarios and remove them at the end.
 */
@NullMarked
package turtlelab.features.stage;

import org.jspecify.annotations.NullMarked;

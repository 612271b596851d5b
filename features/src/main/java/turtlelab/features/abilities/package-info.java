/** Screenplay abilities: access to the lab and to its nodes' APIs. */
@NullMarked
package turtlelab.features.abilities;

import org.jspecify.annotations.NullMarked;

/** Screenplay questions: the state that actors check. */
@NullMarked
package turtlelab.features.questions;

import org.jspecify.annotations.NullMarked;

/** The summary at the end of {@code ./mvnw verify}, and the checks that a build runs the tests it was asked for. */
@NullMarked
package turtlelab.features.summary;

import org.jspecify.annotations.NullMarked;

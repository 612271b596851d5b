/** The summary at the end of {@code ./mvnw verify}. */
@NullMarked
package turtlelab.features.summary;

import org.jspecify.annotations.NullMarked;

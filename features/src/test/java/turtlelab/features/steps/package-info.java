/** Cucumber step definitions, which delegate to tasks and questions. */
@NullMarked
package turtlelab.features.steps;

import org.jspecify.annotations.NullMarked;

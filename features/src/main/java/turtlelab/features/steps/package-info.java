/**
 * The public step library. Steps delegate to tasks and questions. A pattern under {@code @And} is a
 * hidden alias: it keeps working, but is not listed.
 */
@NullMarked
package turtlelab.features.steps;

import org.jspecify.annotations.NullMarked;

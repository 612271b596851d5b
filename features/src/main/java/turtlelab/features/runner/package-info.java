/** The implementation of {@code labctl test}: precheck, progress and reports. */
@NullMarked
package turtlelab.features.runner;

import org.jspecify.annotations.NullMarked;

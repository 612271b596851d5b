/** Internal steps and fixtures for join strategies, discovery and automatic clustering. */
@NullMarked
package turtlelab.features.joining;

import org.jspecify.annotations.NullMarked;

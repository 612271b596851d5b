/**
 * Utilities that all programs share: time, streams, HTTP, JSON and reading users' files.
 */
@NullMarked
package turtlelab.join.base;

import org.jspecify.annotations.NullMarked;

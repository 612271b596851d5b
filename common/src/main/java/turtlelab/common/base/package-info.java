/** Utilities that all programs share: time, streams, HTTP, JSON and reading users' files. */
@NullMarked
package turtlelab.common.base;

import org.jspecify.annotations.NullMarked;

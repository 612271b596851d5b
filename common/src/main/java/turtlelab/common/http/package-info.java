/** The HTTP client of all programs. */
@NullMarked
package turtlelab.common.http;

import org.jspecify.annotations.NullMarked;

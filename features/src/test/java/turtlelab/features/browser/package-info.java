/** The page of {@code labctl view} in a real Chromium, on a real lab. */
@NullMarked
package turtlelab.features.browser;

import org.jspecify.annotations.NullMarked;

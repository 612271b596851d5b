/** The decisions of {@code labctl test --program}: which scenarios a program gets, and how their results read. */
@NullMarked
package turtlelab.features.review;

import org.jspecify.annotations.NullMarked;

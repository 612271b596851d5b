/**
 * Architecture tests.
 */
@NullMarked
package turtlelab.classroom.house;

import org.jspecify.annotations.NullMarked;

/** The live picture in a browser: its files, its stream and its hands. */
@NullMarked
package turtlelab.classroom.page;

import org.jspecify.annotations.NullMarked;

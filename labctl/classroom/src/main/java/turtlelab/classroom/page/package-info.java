/** The live view in a browser: its files, event stream and actions. */
@NullMarked
package turtlelab.classroom.page;

import org.jspecify.annotations.NullMarked;

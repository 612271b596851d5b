/** The page's command box, which runs typed lines against one lab. */
@NullMarked
package turtlelab.classroom.console;

import org.jspecify.annotations.NullMarked;

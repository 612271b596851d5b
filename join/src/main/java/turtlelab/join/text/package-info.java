/** Text on its way out: into a file as a whole, or harmlessly onto a terminal. */
@NullMarked
package turtlelab.join.text;

import org.jspecify.annotations.NullMarked;

/** What the build runs to make one jar of many, since each start pays for every jar. */
@NullMarked
package turtlelab.join.jar;

import org.jspecify.annotations.NullMarked;

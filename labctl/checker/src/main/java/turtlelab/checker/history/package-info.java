/** The history of client requests and responses, and its file format. */
@NullMarked
package turtlelab.checker.history;

import org.jspecify.annotations.NullMarked;

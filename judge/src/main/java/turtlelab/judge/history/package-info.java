/**
 * The history of client requests and responses, and its file format.
 */
@NullMarked
package turtlelab.judge.history;

import org.jspecify.annotations.NullMarked;

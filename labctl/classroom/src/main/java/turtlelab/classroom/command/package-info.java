/** The commands of lessons and seats: how they are parsed and run, and which are allowed. */
@NullMarked
package turtlelab.classroom.command;

import org.jspecify.annotations.NullMarked;

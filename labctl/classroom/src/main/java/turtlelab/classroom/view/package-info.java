/** The backend of a lab's live view: what it shows, and what its buttons do. */
@NullMarked
package turtlelab.classroom.view;

import org.jspecify.annotations.NullMarked;

/** The event sources of a lab's live view. None of them causes Raft messages or writes. */
@NullMarked
package turtlelab.classroom.view.source;

import org.jspecify.annotations.NullMarked;

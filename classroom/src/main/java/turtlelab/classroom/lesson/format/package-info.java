/** Lessons as files: folders and packs, refused by file and line. */
@NullMarked
package turtlelab.classroom.lesson.format;

import org.jspecify.annotations.NullMarked;

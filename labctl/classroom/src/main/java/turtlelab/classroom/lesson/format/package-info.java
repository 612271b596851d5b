/** Parsers for lesson directories and packs; errors name the file and line. */
@NullMarked
package turtlelab.classroom.lesson.format;

import org.jspecify.annotations.NullMarked;

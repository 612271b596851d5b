/** The running of lessons: it carries out the engine's effects, and runs lines and services. */
@NullMarked
package turtlelab.classroom.lesson.run;

import org.jspecify.annotations.NullMarked;

/** Agendas of a class: their lessons, the check before the day, the handout and the offline kit. */
@NullMarked
package turtlelab.classroom.agenda;

import org.jspecify.annotations.NullMarked;

/** Agendas of a class: their lessons, the check before the day, the handout and the offline kit. */
@NullMarked
package turtlelab.labctl.teach.agenda;

import org.jspecify.annotations.NullMarked;

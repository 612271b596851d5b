/** The record of what happened to a lab's clients, the verdicts that follow from it, and its form as text. */
@NullMarked
package turtlelab.labctl.timeline;

import org.jspecify.annotations.NullMarked;

/**
 * The log of commands run against a lab, used by lessons and incidents.
 */
@NullMarked
package turtlelab.labctl.lab.commands;

import org.jspecify.annotations.NullMarked;

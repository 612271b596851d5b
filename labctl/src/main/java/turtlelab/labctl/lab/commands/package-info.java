/** What was typed at a lab, noted for a lesson or an incident. */
@NullMarked
package turtlelab.labctl.lab.commands;

import org.jspecify.annotations.NullMarked;

/** The entry point of an incident's canary. */
@NullMarked
package turtlelab.labctl.teach.canary;

import org.jspecify.annotations.NullMarked;
